package org.candour.web.reviews.contacts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Promise;
import org.candour.web.cases.CommandForm;

/** The forms for contact with the family and practitioners. */
record ContactForms(ContactsView view) {
  private static final String PRIVATE =
      "Only the family contact, the reviewer and the business unit can see what you enter.";

  CommandForm lead() {
    return new CommandForm(
        "Name the family contact",
        List.of(
            "They lead contact with the family for every review in this case. They will be able to open the case, and see the family’s details and safety warnings. Let them know that you have named them."),
        List.of(CommandForm.choice("person", "Family contact", view.candidates())),
        Set.of("person"),
        Optional.empty(),
        false,
        answers -> new ContactCommand.NameFamilyContact(new PersonId(answers.text("person"))));
  }

  CommandForm practitioner() {
    return new CommandForm(
        "Add a practitioner",
        List.of("This does not give them access to the case or send them anything. " + PRIVATE),
        ContactFields.OF_PRACTITIONER.stream()
            .filter(field -> !field.id().equals(ContactFields.LEFT_OUT))
            .toList(),
        Set.of(ContactFields.NAME),
        Optional.empty(),
        false,
        answers -> new ContactCommand.AddPractitioner(answers.values()));
  }

  CommandForm details(Contact person) {
    Map<String, Value> stored = new HashMap<>(person.details());
    stored.values().removeIf(Value.Erased.class::isInstance);
    return new CommandForm(
        "Contact details",
        List.of("For " + ContactLine.title(person) + ". " + PRIVATE),
        person.fields(),
        person.isPractitioner() ? Set.of(ContactFields.NAME) : Set.of(),
        Optional.of(stored),
        false,
        answers -> new ContactCommand.ChangeContactDetails(person.id(), answers.values()));
  }

  CommandForm step(Contact person, ContactsView.StepProgress step) {
    return new CommandForm(
        step.status().step().taskName(),
        about(person),
        List.of(
            ContactFields.OUTCOME_FIELD,
            ContactFields.NOTE_FIELD.withHint("If you decided not to, you must give the reason")),
        Set.of(ContactFields.OUTCOME),
        Optional.empty(),
        true,
        answers ->
            new ContactCommand.RecordContact(
                step.review().review(),
                step.status().step().id(),
                person.id(),
                answers.text(ContactFields.OUTCOME),
                answers.optional(ContactFields.NOTE)));
  }

  CommandForm note(Contact person) {
    return new CommandForm(
        "Note a call, visit or letter",
        about(person),
        List.of(ContactFields.NOTE_FIELD),
        Set.of(ContactFields.NOTE),
        Optional.empty(),
        true,
        answers -> new ContactCommand.NoteContact(person.id(), answers.text(ContactFields.NOTE)));
  }

  CommandForm promise(Contact person) {
    return new CommandForm(
        "Record a promise",
        about(person),
        List.of(
            ContactFields.PROMISE_FIELD,
            CommandForm.field("by", "Due date", "For example, 14 1 2027", FieldKind.DAY)),
        Set.of(ContactFields.PROMISE, "by"),
        Optional.empty(),
        false,
        answers ->
            new ContactCommand.MakePromise(
                person.id(), answers.text(ContactFields.PROMISE), answers.day("by").orElseThrow()));
  }

  CommandForm closing(Promise promise) {
    return new CommandForm(
        "Close a promise",
        List.of(promise.text().displayText()),
        List.of(
            ContactFields.NOTE_FIELD.withHint(
                "Say how it was kept, or what the family was told if it could not be")),
        Set.of(ContactFields.NOTE),
        Optional.empty(),
        true,
        answers -> new ContactCommand.ClosePromise(promise.id(), answers.text(ContactFields.NOTE)));
  }

  private static List<String> about(Contact person) {
    return Stream.concat(
            Stream.of("For " + ContactLine.title(person) + ". " + PRIVATE),
            person.detail(ContactFields.SAFETY_WARNING).map("Safety warning: "::concat).stream())
        .toList();
  }
}
