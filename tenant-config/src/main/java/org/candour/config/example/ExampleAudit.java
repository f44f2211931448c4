package org.candour.config.example;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;

/** Supplies the subjects, questions and forms that an example's audit depends on. */
record ExampleAudit(ExampleActionRunner runner, ExampleAction action) {

  private static final String INVENTED = "Invented.";

  /** Makes the audit ready to send, if the review is one. */
  void prepare() {
    if (audit().filter(audit -> audit.topics().isEmpty()).isPresent()) {
      addSubject();
    }
    if (audit().filter(audit -> audit.questions().isEmpty()).isPresent()) {
      submit(
          new AuditEvent.AuditQuestionsSet(
              runner.review(action),
              AuditFields.of(
                  List.of(new AuditQuestion("invented", INVENTED, AuditQuestion.Kind.OPEN)),
                  List.<String>of())));
    }
  }

  void addSubject() {
    String id = AuditSubject.nextId(runner.run().caseFile().journal());
    submit(
        new AuditEvent.AuditSubjectRecorded(
            runner.review(action), id, Map.of(AuditFields.NAME, new Value.Text("Invented " + id))));
  }

  /** Raises a concern from the first agency that is asked, about the first subject. */
  void raiseConcern() {
    Audit audit =
        audit().orElseThrow(() -> new InvalidExampleException("The review is not an audit."));
    submit(
        new AuditEvent.AuditConcernRaised(
            runner.review(action),
            asked(audit).stream()
                .findFirst()
                .orElseThrow(() -> new InvalidExampleException("The audit has not been sent.")),
            audit.topics().get(0).id(),
            Map.of(AuditFields.CONCERN, new Value.Text(INVENTED))));
  }

  /** Sends the forms with which an agency completes this step, if the audit is answered at it. */
  void supplyForms(Step step, String agency) {
    Optional<Audit> open =
        audit()
            .filter(
                audit ->
                    audit.rules().returns().equals(step.id()) && asked(audit).contains(agency));
    if (open.isEmpty()) {
      return;
    }
    Audit audit = open.get();
    Map<String, AuditAnswer> nothing = new HashMap<>();
    audit
        .questions()
        .forEach(
            question ->
                nothing.put(question.id(), new AuditAnswer(AuditAnswer.NO_INFORMATION, "", "")));
    audit
        .unanswered(agency)
        .forEach(
            subject ->
                submit(
                    new AuditEvent.AuditFormSent(
                        runner.review(action),
                        agency,
                        subject.id(),
                        AuditFields.of(audit.questions(), nothing))));
  }

  private Set<String> asked(Audit audit) {
    return runner
        .run()
        .status()
        .matter()
        .flatMap(review -> review.step(audit.rules().returns()))
        .filter(step -> step.state() != StepStatus.State.WAITS)
        .map(StepStatus::agencies)
        .orElse(Set.of());
  }

  private Optional<Audit> audit() {
    CaseFile caseFile = runner.run().caseFile();
    return action
        .review()
        .or(runner.example()::review)
        .flatMap(runner.run().framework()::pathway)
        .filter(type -> runner.run().isCaseOpened())
        .flatMap(type -> Audit.of(type, caseFile.frameworks(), caseFile.journal()));
  }

  private void submit(JournalEvent event) {
    new ExampleLists(runner, action).submit(event);
  }
}
