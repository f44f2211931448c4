package org.candour.web.reviews.contacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.Question;

/** The form that adds a practitioner, and can record the first step that they are owed. */
record PractitionerForm(ContactsView view) {
  /**
   * View model of the form.
   *
   * @param task the name of the step that it can record; empty if there is none
   */
  public record View(
      FormFrame frame, List<Question> questions, String task, List<Option> outcomes) {}

  FormFlow flow() {
    FormFrame frame =
        new FormFrame(
            CaseHeader.name(view.caseView()), "Add a practitioner", url(), ContactUrls.list(view));
    ContactQuestions questions = ContactQuestions.OF_NEW_PRACTITIONER;
    return FormFlow.of(
            "contacts/practitioner.vm",
            CaseHeader.subpage(view.caseView(), frame.heading()),
            form ->
                new View(
                    frame,
                    questions.toView(form.data(), form.errors()),
                    step().map(step -> step.status().step().taskName()).orElse(""),
                    ContactFields.OUTCOME_FIELD.options()))
        .controls(questions.controls())
        .controls(outcome(), ContactLogForms.STEP_NOTE);
  }

  String url() {
    return ContactUrls.list(view) + "/practitioner";
  }

  List<CaseCommand> commands(FormData data) {
    List<CaseCommand> commands = new ArrayList<>();
    commands.add(
        new ContactCommand.AddPractitioner(ContactQuestions.OF_NEW_PRACTITIONER.answers(data)));
    Optional<String> outcome = outcome().find(data);
    step()
        .filter(step -> outcome.isPresent())
        .ifPresent(
            step ->
                commands.add(
                    new ContactCommand.RecordContact(
                        step.review().review(),
                        step.status().step().id(),
                        Contacts.nextPractitioner(view.caseView().history()),
                        outcome.orElseThrow(),
                        ContactLogForms.STEP_NOTE.find(data))));
    return commands;
  }

  /** A note is kept only with an outcome. */
  private static Control<String> outcome() {
    return ContactLogForms.OUTCOME.onlyIf(
        data ->
            !data.text(ContactLogForms.OUTCOME.name()).isEmpty()
                || !data.text(ContactLogForms.STEP_NOTE.name()).isEmpty());
  }

  private Optional<ContactsView.StepProgress> step() {
    return view.steps().stream()
        .filter(step -> step.status().step().items().isFor(StepItems.ForEach.PRACTITIONER))
        .filter(
            step -> step.status().state() != StepStatus.State.WAITS && !step.status().overtaken())
        .findFirst()
        .filter(
            step ->
                view.caseView().onlyDoneBy(step.review().review(), step.status().step()).isEmpty());
  }
}
