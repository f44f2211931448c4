package org.candour.config.example;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.people.AppointmentValidationResult;
import org.candour.engine.validation.Ruling;

/** Parses and runs the example actions for a review's candidates, reviewer and costs. */
final class CommissionActions {
  private static final Value INVENTED = new Value.Text("Invented.");

  private CommissionActions() {}

  /** Parses the section if it is one of these actions. */
  static Optional<ExampleCommand> parse(
      ExampleParseContext readers, YamlSection section, Optional<String> review) {
    if (section.has("candidate")) {
      Optional<Step.Obligation> step = readers.review(review).flatMap(ReviewType::appointingStep);
      Map<String, Field> fields =
          ExampleParseContext.fields(step.map(Step::questions).orElse(List.of()));
      List<String> answers =
          step.stream().flatMap(duty -> duty.answers().stream()).map(Option::id).toList();
      return Optional.of(
          new ExampleCommand.Propose(
              section.text("candidate"),
              pence(readers, section),
              readers
                  .optionalReference(section, "answer", "answer", answers)
                  .or(() -> answers.stream().findFirst()),
              new ExampleCommand.Answers(
                  readers.values(section, "answers", fields),
                  readers.set(section, "without", "question", fields.keySet()))));
    }
    if (section.has("choose")) {
      return Optional.of(
          new ExampleCommand.Choose(section.text("choose"), section.optionalString("reason")));
    }
    if (section.has("cost")) {
      Map<String, CostKind> kinds =
          Arrays.stream(CostKind.values())
              .collect(
                  Collectors.toMap(kind -> kind.name().toLowerCase(Locale.ROOT), kind -> kind));
      String kind = readers.requiredReference(section, "cost", "kind of cost", kinds.keySet());
      return Optional.of(
          new ExampleCommand.Spend(
              kinds.getOrDefault(kind, CostKind.INVOICE), pence(readers, section)));
    }
    return Optional.empty();
  }

  private static long pence(ExampleParseContext readers, YamlSection section) {
    Field amount =
        new Field("amount", "Amount", Optional.empty(), FieldKind.MONEY, List.of(), false);
    return section
                .required("amount")
                .flatMap(node -> new ExampleAnswerParser(readers, section).value(node, amount))
                .orElse(null)
            instanceof Value.Money money
        ? money.pence()
        : 0;
  }

  static EngineReply run(ExampleActionRunner runner, ExampleAction action) {
    ExampleRun run = runner.run();
    String review = runner.review(action);
    Step.Obligation step =
        run.status(runner.type(action))
            .type()
            .appointingStep()
            .orElseThrow(
                () -> new InvalidExampleException("No step of this review appoints a reviewer."));
    if (action.command() instanceof ExampleCommand.Spend spend) {
      return runner.submit(
          action,
          run.businessUnitMember(),
          new CommissionEvent.CostRecorded(
              review,
              spend.kind(),
              spend.pence(),
              Optional.empty(),
              Map.of(CommissionEvent.DESCRIPTION, INVENTED)));
    }
    if (action.command() instanceof ExampleCommand.Propose propose) {
      Map<String, Value> answers = meetingCriteria(step, run);
      answers.keySet().removeAll(propose.answers().without());
      answers.putAll(propose.answers().given());
      answers.put(CommissionEvent.NAME, new Value.Text(propose.name()));
      return runner.submit(
          action,
          run.businessUnitMember(),
          new CommissionEvent.CandidateRecorded(
              review, step.id(), propose.answer(), propose.pence(), answers));
    }
    return choose(runner, action, step, (ExampleCommand.Choose) action.command());
  }

  private static EngineReply choose(
      ExampleActionRunner runner,
      ExampleAction action,
      Step.Obligation step,
      ExampleCommand.Choose choose) {
    ExampleRun run = runner.run();
    Candidate candidate =
        Commission.in(run.caseFile().journal(), runner.review(action)).candidates().stream()
            .filter(other -> other.name().equals(choose.name()))
            .findFirst()
            .orElseThrow(
                () ->
                    new InvalidExampleException("There is no candidate “" + choose.name() + "”."));
    HoldsReviewRole role =
        new HoldsReviewRole(
            step.appoints().orElseThrow(), "commission-" + run.caseFile().journal().size());
    AppointmentValidationResult eligible =
        run.appoint(
            new Appointment(
                ExamplePeople.person(choose.name()),
                Appointment.NO_AGENCY,
                role,
                run.today(),
                Optional.empty()),
            Map.of(),
            action.why());
    if (!eligible.isAccepted()) {
      return EngineReply.of(eligible);
    }
    Map<String, Value> given =
        new DefaultAnswerGenerator(run.facts(), run.today())
            .of(
                candidate.remainingQuestions(step, run.facts()),
                candidate.recorded().answer().orElse(""),
                ExampleCommand.Answers.filled());
    choose.reason().ifPresent(reason -> given.put(CommissionEvent.REASON, new Value.Text(reason)));
    boolean stepDone = run.step(runner.type(action), step.id()).met().isPresent();
    return EngineReply.of(
        run.submit(
            action,
            action.by().orElseGet(() -> run.holderOf(step.owner())),
            candidate.appointment(step, stepDone, role.commission(), given)));
  }

  private static Map<String, Value> meetingCriteria(Step step, ExampleRun run) {
    Map<String, Value> answers = new HashMap<>();
    for (PathwayQuestion criterion : Candidate.criteria(step, run.facts())) {
      answers.put(criterion.field().id(), new Value.YesNo(!criterion.mustBe().contains("no")));
    }
    return answers;
  }

  /** Completes the appointing step as a user does: records a candidate, then appoints them. */
  static EngineReply appointByDefault(
      ExampleActionRunner runner,
      ExampleAction action,
      Step.Obligation step,
      ProgressEvent.StepDone done) {
    ExampleRun run = runner.run();
    String owner = action.by().orElseGet(() -> run.holderOf(step.owner()));
    if (omitsRequiredName(step, done, run)) {
      return runner.submit(action, owner, done);
    }
    Map<String, Value> details = meetingCriteria(step, run);
    details.put(
        CommissionEvent.NAME,
        chosenName(run, runner.type(action)).orElse(DefaultAnswerGenerator.NAME));
    boolean wasOpen = run.step(runner.type(action), step.id()).state() == StepStatus.State.OPEN;
    Ruling proposed =
        run.submit(
            action.preparation(),
            run.businessUnitMember(),
            List.of(
                new CommissionEvent.CandidateRecorded(
                    done.review(), step.id(), done.answer(), 0, details)));
    if (!(proposed instanceof Ruling.Admitted admitted)) {
      return EngineReply.of(proposed);
    }
    if (wasOpen) {
      // Having a candidate can call for further steps, such as considering the quotes.
      new PrerequisiteRunner(runner, action, new ExampleCommand.Reach(step.id(), Map.of())).reach();
    }
    long candidate = admitted.entries().get(0).sequence();
    HoldsReviewRole role =
        new HoldsReviewRole(step.appoints().orElseThrow(), "commission-" + candidate);
    run.commissionHolders(role);
    JournalEvent appointed =
        new CommissionEvent.ReviewerAppointed(
            done.review(),
            step.id(),
            role.post(),
            role.commission(),
            candidate,
            Map.of(CommissionEvent.REASON, INVENTED));
    return EngineReply.of(run.submit(action, owner, List.of(appointed, done)));
  }

  /** Returns the candidate whom an earlier step chose, if one did. */
  private static Optional<Value> chosenName(ExampleRun run, String type) {
    for (StepStatus step : run.status(type).steps()) {
      Optional<Value> name =
          step.step()
              .choiceOfCandidate()
              .flatMap(
                  question ->
                      step.sequence()
                          .flatMap(run.caseFile().journal()::find)
                          .map(entry -> entry.event().answers().get(question.field().id())));
      if (name.isPresent()) {
        return name;
      }
    }
    return Optional.empty();
  }

  private static boolean omitsRequiredName(Step step, ProgressEvent.StepDone done, ExampleRun run) {
    return step.questions().stream()
        .filter(question -> question.field().kind() == FieldKind.PERSON)
        .filter(question -> question.applies(done.answer().orElse(""), run.facts()))
        .anyMatch(question -> question.validate(done.answers()).isPresent());
  }
}
