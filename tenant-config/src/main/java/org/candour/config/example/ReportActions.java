package org.candour.config.example;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.ReportSigners;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.ReportTextChecks;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.validation.Ruling;

/** Parses and runs the example action that writes a review's report and has it signed off. */
final class ReportActions {
  static final String THE_REPORT = "the report";

  private static final String SIGN_OFF = "sign off";
  private static final Value INVENTED = new Value.Text("Invented.");

  private ReportActions() {}

  /** Parses the section if it is this action. */
  static Optional<ExampleCommand> parse(
      ExampleParseContext readers, YamlSection section, Optional<String> review) {
    if (!section.has(SIGN_OFF)) {
      return Optional.empty();
    }
    readers.requiredReference(section, SIGN_OFF, "report", Set.of(THE_REPORT));
    Set<String> questions =
        readers.review(review).stream()
            .flatMap(ReviewType::questions)
            .map(field -> field.id())
            .collect(Collectors.toSet());
    return Optional.of(
        new ExampleCommand.SignOff(readers.set(section, "without", "question", questions)));
  }

  /**
   * Every required section is written and checked, so only an unanswered question can hold the
   * report back.
   */
  static EngineReply run(
      ExampleActionRunner runner, ExampleAction action, ExampleCommand.SignOff command) {
    ExampleRun run = runner.run();
    ReviewStatus review = run.status(runner.type(action));
    ReportTemplate template =
        review
            .type()
            .report()
            .orElseThrow(() -> new InvalidExampleException("The review has no report."));
    PersonId signer =
        new ReportSigners(run.caseFile(), run.status(), review, template)
            .all().stream()
                .filter(person -> action.by().map(person.value()::equals).orElse(true))
                .findFirst()
                .orElseGet(
                    () -> ExamplePeople.person(action.by().orElseGet(run::businessUnitMember)));
    ReportContent content = ReportContent.of(run.framework(), run.status(), review, run.caseFile());
    List<JournalEvent> events = new ArrayList<>();
    for (ReportTemplate.Section section : template.sections()) {
      Map<String, Value> answers = new HashMap<>();
      answers.put(ReportEvent.ReportSectionSaved.TEXT, INVENTED);
      for (PathwayQuestion question : content.questions(section)) {
        String id = question.field().id();
        answers.put(
            ReportEvent.ReportSectionSaved.ANSWER + id,
            command.without().contains(id) ? new Value.Nil() : INVENTED);
      }
      if (!section.optional()) {
        events.add(new ReportEvent.ReportSectionSaved(review.review(), section.id(), answers));
      }
    }
    events.add(
        new ReportEvent.ReportTextChecked(
            review.review(),
            template.sections().stream().map(ReportTemplate.Section::id).toList(),
            new ReportTextChecks(run.caseFile(), review).recordVersion()));
    events.add(new ReportEvent.ReportSubmitted(review.review(), signer));
    run.declareFor(action, List.of(signer));
    Ruling submitted = run.submit(action, run.businessUnitMember(), events);
    if (!(submitted instanceof Ruling.Admitted admitted)) {
      return EngineReply.of(submitted);
    }
    long submission = admitted.entries().get(events.size() - 1).sequence();
    return runner.submit(
        action, signer.value(), new ReportEvent.ReportSignedOff(review.review(), submission));
  }
}
