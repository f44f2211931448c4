package org.candour.web.reviews.contacts;

import static org.candour.web.common.form.QuestionControls.optional;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.List;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.QuestionControls;

/** The forms that record a step, a note or a promise for one person. */
record ContactLogForms(ContactsView view, Contact person) {
  static final Control<String> OUTCOME =
      required(ContactFields.OUTCOME_FIELD).map(Value::displayText);
  static final Control<String> STEP_NOTE =
      optional(ContactFields.NOTE_FIELD).map(Value::displayText);
  private static final Control<String> PUBLICATION_VIEW =
      optional(ContactFields.PUBLICATION_VIEW_FIELD).map(Value::displayText);
  private static final Control<String> NOTE =
      required(ContactFields.NOTE_FIELD).map(Value::displayText);
  private static final Control<String> PROMISE =
      required(ContactFields.PROMISE_FIELD).map(Value::displayText);
  private static final Control<Value> BY = required(question("by", "Due date", FieldKind.DAY));

  public record View(
      FormFrame frame,
      String person,
      String safetyWarning,
      boolean doNotContact,
      boolean ofFamily,
      List<Option> outcomes,
      String onlyBy,
      boolean suspect,
      List<ContactPauseWarning> pause) {}

  FormFlow stepFlow(ContactsView.StepProgress step) {
    String heading =
        (person.doNotContact() ? "Reason for no contact: " : "") + step.status().step().taskName();
    return FormFlow.of(
            form ->
                page(
                    "contacts/step.vm",
                    heading,
                    ContactUrls.step(view, person, step),
                    view.caseView().onlyDoneBy(step.review().review(), step.status().step())))
        .controls(OUTCOME, STEP_NOTE, PUBLICATION_VIEW)
        .acceptingPastEvent();
  }

  ContactCommand.RecordContact stepCommand(ReviewStepKey step, FormData data) {
    return new ContactCommand.RecordContact(
        step.review(),
        step.step(),
        person.id(),
        OUTCOME.get(data),
        STEP_NOTE.find(data),
        PUBLICATION_VIEW.find(data));
  }

  FormFlow noteFlow() {
    return FormFlow.of(
            form ->
                page("contacts/note.vm", "Note a call, visit or letter", back() + "/record", ""))
        .controls(NOTE)
        .acceptingPastEvent();
  }

  ContactCommand.NoteContact noteCommand(FormData data) {
    return new ContactCommand.NoteContact(person.id(), NOTE.get(data));
  }

  FormFlow promiseFlow() {
    return FormFlow.of(
            form -> page("contacts/promise.vm", "Record a promise", back() + "/promise", ""))
        .controls(PROMISE, BY);
  }

  ContactCommand.MakePromise promiseCommand(FormData data) {
    return new ContactCommand.MakePromise(
        person.id(), PROMISE.get(data), QuestionControls.day(BY.get(data)).orElseThrow());
  }

  String back() {
    return ContactUrls.person(view, person.id());
  }

  private FormPage page(String template, String heading, String action, String onlyBy) {
    return new FormPage(
        template,
        CaseHeader.subpage(view.caseView(), heading),
        new View(
            new FormFrame(CaseHeader.name(view.caseView()), heading, action, back()),
            ContactLine.title(person),
            person.detail(ContactFields.SAFETY_WARNING).orElse(""),
            person.doNotContact(),
            !person.isPractitioner(),
            ContactFields.OUTCOME_FIELD.options(),
            onlyBy,
            view.isSuspect(person),
            ContactLine.pause(view, person)));
  }
}
