package org.candour.config.example;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.commission.Candidate;
import org.candour.engine.commission.Commission;
import org.candour.engine.people.AppointmentValidationResult;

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
          new ExampleCommand.Choose(
              section.text("choose"), section.optionalText("reason").map(YamlNode.Text::text)));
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
      Map<String, Value> answers = new HashMap<>();
      Candidate.criteria(step, run.facts())
          .forEach(
              criterion ->
                  answers.put(
                      criterion.field().id(), new Value.YesNo(!criterion.mustBe().contains("no"))));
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
}
