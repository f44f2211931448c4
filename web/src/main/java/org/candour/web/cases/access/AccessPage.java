package org.candour.web.cases.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.access.AccessView;
import org.candour.application.work.home.BusinessUnitContact;
import org.candour.domain.form.Option;
import org.candour.engine.access.AccessDecision;
import org.candour.web.common.ContactCard;

/**
 * View model of the page that shows who has access to a case.
 *
 * @param people the other people known to the partnership, for whom a conflict of interest can be
 *     declared
 * @param decidingBody the body whose members decide requests jointly; empty if there is none
 * @param contact whom to ask for a colleague's account; empty for the business unit
 */
public record AccessPage(
    String caseTitle,
    String address,
    String back,
    List<AgencyCard> agencies,
    List<Reader> readers,
    List<Request> requests,
    List<Excluded> excluded,
    List<Option> people,
    boolean canDecide,
    String decidingBody,
    boolean canDeclareConflicts,
    boolean canManage,
    List<ContactCard> contact) {
  /** A person with access. Access that was granted on request can be revoked. */
  public record Reader(
      String person, String name, String capacity, List<String> accessReasons, boolean onRequest) {}

  /** A pending access request. */
  public record Request(
      String person,
      String name,
      String capacity,
      String reason,
      String asked,
      String lastDayField) {}

  /** A person excluded from the case. */
  public record Excluded(String person, String name, String since, String note) {}

  static AccessPage of(AccessView view, String address, Optional<BusinessUnitContact> contact) {
    return new AccessPage(
        view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference(),
        address + "/access",
        address,
        view.agencies().stream().map(AgencyCard::of).toList(),
        view.readers().stream().map(AccessPage::reader).toList(),
        view.waiting().stream().map(AccessPage::request).toList(),
        view.excluded().stream().map(AccessPage::exclusion).toList(),
        peopleWithoutConflict(view),
        view.answers(),
        view.together().orElse(""),
        view.declares(),
        view.managesAccess(),
        ContactCard.of(contact));
  }

  private static List<Option> peopleWithoutConflict(AccessView view) {
    List<String> excluded = view.excluded().stream().map(AccessView.Excluded::person).toList();
    return view.people().entrySet().stream()
        .filter(person -> !excluded.contains(person.getKey()))
        .sorted(Map.Entry.comparingByValue())
        .map(person -> new Option(person.getKey(), person.getValue()))
        .toList();
  }

  private static Excluded exclusion(AccessView.Excluded excluded) {
    return new Excluded(
        excluded.person(),
        excluded.name(),
        excluded.since().displayText(),
        excluded.note().orElse(""));
  }

  private static Reader reader(AccessView.Reader reader) {
    return new Reader(
        reader.person(),
        reader.name(),
        reader.capacity(),
        reader.accessReasons().stream().map(AccessDecision.AccessReason::message).toList(),
        reader.onRequest().isPresent());
  }

  private static Request request(AccessView.Waiting waiting) {
    return new Request(
        waiting.person(),
        waiting.name(),
        waiting.capacity(),
        waiting.reason().orElse("The reason was erased."),
        waiting.asked().displayText(),
        AccessForm.UNTIL + waiting.person());
  }
}
