package org.candour.web.cases.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.access.AccessView;
import org.candour.domain.form.Option;
import org.candour.web.common.ContactCard;

/**
 * View model of the page that shows who has access to a case.
 *
 * @param protections one section for the business unit; none for anyone else
 * @param excluded the people who are denied access, unless the protections show them
 * @param people the other people known to the partnership, for whom a conflict of interest can be
 *     declared
 * @param panels the panel that the user can add a specialist to, if there is one
 * @param decidingBody the body whose members decide requests jointly; empty if there is none
 * @param contact whom to ask for a colleague's account; empty for the business unit
 */
public record AccessPage(
    String caseTitle,
    String address,
    String back,
    List<ProtectionsSection> protections,
    List<AgencyCard> agencies,
    List<AccessView.Reader> readers,
    List<AccessView.Waiting> requests,
    List<AccessView.Excluded> excluded,
    List<Option> people,
    List<Panel> panels,
    boolean canDecide,
    String decidingBody,
    boolean canDeclareConflicts,
    boolean canManage,
    List<ContactCard> contact) {

  /** A panel, and the people who can join it for this case. */
  public record Panel(String name, List<Option> candidates) {}

  static AccessPage of(
      AccessView view,
      String address,
      Optional<BusinessUnitContact> contact,
      Optional<ProtectionsSection> protections) {
    return new AccessPage(
        view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference(),
        address + "/access",
        address,
        protections.stream().toList(),
        view.agencies().stream().map(AgencyCard::of).toList(),
        view.readers(),
        view.waiting(),
        view.excluded().stream()
            .filter(
                excluded ->
                    protections.stream()
                        .noneMatch(shown -> shown.showsConflictOf(excluded.person())))
            .toList(),
        peopleWithoutConflict(view),
        view.panel().stream()
            .map(
                panel ->
                    new Panel(
                        panel.name(),
                        peopleWithoutConflict(view).stream()
                            .filter(person -> panel.candidates().contains(person.id()))
                            .toList()))
            .toList(),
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

  /** Names the date field of a request. */
  public String lastDayField(AccessView.Waiting request) {
    return AccessForm.UNTIL + request.person();
  }
}
