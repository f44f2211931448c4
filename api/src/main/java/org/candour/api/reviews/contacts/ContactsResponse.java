package org.candour.api.reviews.contacts;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.cases.ContactPauseResponse;
import org.candour.api.cases.FactResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.validation.KnownEntry;

/** The people whom a case's reviews contact, with what is owed and promised to them. */
public record ContactsResponse(
    Optional<PersonId> lead,
    List<ContactResponse> people,
    List<PromiseResponse> promises,
    List<SignificantDate> significantDates,
    Optional<ContactPauseResponse> pause)
    implements JsonResponse {

  /** A family member or practitioner. */
  public record ContactResponse(
      String member,
      String name,
      String description,
      boolean practitioner,
      boolean doNotContact,
      List<FactResponse> details,
      List<OwedResponse> owed,
      List<LogResponse> log,
      List<String> letters,
      Optional<String> suspected,
      Optional<String> lettersWithheld,
      Optional<String> letterWarning) {}

  /** A step that is owed to a person now. */
  public record OwedResponse(String review, String step, String name) {}

  /** One contact. It has no review, step or outcome if it belongs to no step. */
  public record LogResponse(
      long place,
      EventTime when,
      Optional<String> review,
      Optional<String> step,
      Optional<String> outcome,
      Optional<String> note) {}

  /** A promise to a member of the family. */
  public record PromiseResponse(
      String promise,
      String member,
      String text,
      LocalDate due,
      boolean open,
      Optional<String> note) {}

  static ContactsResponse of(ContactsView view) {
    return new ContactsResponse(
        view.lead(),
        view.contacts().people().stream().map(person -> person(view, person)).toList(),
        view.contacts().promises().stream()
            .map(
                promise ->
                    new PromiseResponse(
                        promise.id(),
                        promise.member(),
                        promise.text().displayText(),
                        promise.by(),
                        promise.isOpen(),
                        promise.outcome().map(Value::displayText)))
            .toList(),
        view.datesAhead(),
        ContactPauseResponse.in(view.caseView()));
  }

  private static ContactResponse person(ContactsView view, Contact person) {
    return new ContactResponse(
        person.id(),
        person.name(),
        person.description(),
        person.isPractitioner(),
        person.doNotContact(),
        FactResponse.answered(person.fields(), person.details()),
        view.owedTo(person).stream()
            .map(
                step ->
                    new OwedResponse(
                        step.review().review(),
                        step.status().step().id(),
                        step.status().step().taskName()))
            .toList(),
        view.log(person).stream().map(ContactsResponse::contact).toList(),
        ContactLetter.availableFor(view, person).stream().map(ContactLetter::code).toList(),
        suspected(view, person),
        ContactLetter.whyWithheld(view, person),
        ContactLetter.warning(view, person));
  }

  private static Optional<String> suspected(ContactsView view, Contact person) {
    String code =
        switch (view.suspicion(person)) {
          case YES -> "yes";
          case NO -> "no";
          case NOT_KNOWN, UNANSWERED -> "not-known";
          case ERASED -> "erased";
        };
    return person.isPractitioner() ? Optional.empty() : Optional.of(code);
  }

  private static LogResponse contact(KnownEntry known) {
    Optional<ReviewStepKey> step = ReviewStepKey.from(known.event());
    Map<String, Value> answers = known.event().answers();
    return new LogResponse(
        known.sequence(),
        known.happened(),
        step.map(ReviewStepKey::review),
        step.map(ReviewStepKey::step),
        Optional.ofNullable(answers.get(ContactFields.OUTCOME)).map(Value::displayText),
        Optional.ofNullable(answers.get(ContactFields.NOTE)).map(Value::displayText));
  }
}
