package org.candour.web.cases.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.cases.access.AccessView;
import org.candour.application.work.home.BusinessUnitContact;
import org.candour.engine.access.AccessDecision;
import org.candour.web.common.ContactCard;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;

/**
 * View model of the page that shows who has access to a case.
 *
 * @param people the other people known to the partnership, for whom a conflict of interest can be
 *     declared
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
    List<Person> people,
    boolean answers,
    String together,
    boolean declares,
    boolean canManage,
    String reason,
    String personError,
    String key,
    ErrorSummary errors,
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
      String until,
      Parts parts,
      String error) {}

  /** A person excluded from the case. */
  public record Excluded(String person, String name, String since) {}

  /** An option in the person selector. */
  public record Person(String value, String label, boolean picked) {}

  static AccessPage of(
      AccessView view,
      String address,
      FormData formData,
      List<FieldError> errors,
      Optional<BusinessUnitContact> contact) {
    return new AccessPage(
        view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference(),
        address + "/access",
        address,
        view.agencies().stream().map(a -> AgencyCard.of(a, formData, errors)).toList(),
        view.readers().stream().map(AccessPage::reader).toList(),
        view.waiting().stream().map(w -> request(w, formData, errors)).toList(),
        view.excluded().stream()
            .map(e -> new Excluded(e.person(), e.name(), e.since().displayText()))
            .toList(),
        view.people().entrySet().stream()
            .filter(
                candidate ->
                    view.excluded().stream().noneMatch(e -> e.person().equals(candidate.getKey())))
            .sorted(Map.Entry.comparingByValue())
            .map(
                candidate ->
                    new Person(
                        candidate.getKey(),
                        candidate.getValue(),
                        formData.is("person", candidate.getKey())))
            .toList(),
        view.answers(),
        view.together().orElse(""),
        view.declares(),
        view.managesAccess(),
        formData.text(AccessForm.REASON),
        FieldError.messageFor("person", errors),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors),
        ContactCard.of(contact));
  }

  private static Reader reader(AccessView.Reader reader) {
    return new Reader(
        reader.person(),
        reader.name(),
        reader.capacity(),
        reader.accessReasons().stream().map(AccessDecision.AccessReason::message).toList(),
        reader.onRequest().isPresent());
  }

  private static Request request(
      AccessView.Waiting waiting, FormData formData, List<FieldError> errors) {
    String until = AccessForm.UNTIL + waiting.person();
    return new Request(
        waiting.person(),
        waiting.name(),
        waiting.capacity(),
        waiting.reason().orElse("The reason was erased."),
        waiting.asked().displayText(),
        until,
        Parts.of(until, formData),
        FieldError.messageFor(until, errors));
  }
}
