package org.candour.config.example;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;

/** Completes all the prerequisites of a step, so that an example can start at the step it tests. */
record PrerequisiteRunner(
    ExampleActionRunner runner, ExampleAction action, ExampleCommand.Reach goal) {
  private static final int MAX_STEPS = 40;

  void reach() {
    reach(goal.step(), new LinkedHashSet<>());
  }

  private void reach(String step, Set<String> visited) {
    if (!visited.add(step) || visited.size() > MAX_STEPS) {
      return;
    }
    StepStatus status = status(step);
    if (status.state() == State.WAITS
        || (status.step().isReplaced() && status.state() != State.MET)) {
      if (status.step() instanceof Step.Endorsement endorsement) {
        satisfy(new After(endorsement.of(), Set.of()), visited);
      }
      status.step().guard().after().forEach(after -> satisfy(after, visited));
      status.step().guard().answered().forEach(after -> satisfy(after, visited));
      status.step().guard().either().stream()
          .filter(after -> status(after.step()).state() != State.NOT_ASKED)
          .filter(this::matchesChoices)
          .findFirst()
          .ifPresent(after -> satisfy(after, visited));
    }
  }

  /**
   * Returns whether this alternative prerequisite is consistent with the example's {@code taking}
   * choices.
   */
  private boolean matchesChoices(After after) {
    return Optional.ofNullable(goal.taking().get(after.step()))
        .map(taken -> after.outcomes().isEmpty() || after.outcomes().contains(taken))
        .orElse(true);
  }

  private void satisfy(After after, Set<String> visited) {
    reach(after.step(), visited);
    State state = status(after.step()).state();
    if ((state == State.OPEN && status(after.step()).step().doneWith().isEmpty())
        || state == State.RETURNED) {
      perform(status(after.step()).step(), after.outcomes());
    }
  }

  private StepStatus status(String step) {
    return runner.run().step(runner.type(action), step);
  }

  private void perform(Step step, Set<String> wanted) {
    ExampleCommand command;
    if (step instanceof Step.Obligation duty) {
      command = duty(duty, wanted);
    } else if (step instanceof Step.Decision decision) {
      String option = pick(step, wanted, allowed(decision));
      Optional<ExampleCommand.Meeting> meeting =
          decision.owner() instanceof Owner.OfBody body
              ? Optional.of(new ExampleMeetingRunner(runner.run()).fullAttendance(body.body()))
              : Optional.empty();
      command =
          new ExampleCommand.Decide(step.id(), option, meeting, ExampleCommand.Answers.filled());
    } else {
      List<String> passing =
          ((Step.Endorsement) step)
              .outcomes().stream()
                  .filter(o -> o.effect() == EndorsementOutcome.Effect.PASSES)
                  .map(EndorsementOutcome::id)
                  .toList();
      command =
          new ExampleCommand.Endorse(
              step.id(), pick(step, wanted, passing), ExampleCommand.Answers.filled());
    }
    submit(command);
  }

  private List<String> allowed(Step.Decision decision) {
    Facts facts = runner.run().facts();
    return decision.options().stream()
        .filter(o -> o.onlyWhen().map(c -> c.evaluate(facts).answer() == Answer.YES).orElse(true))
        .map(DecisionOption::id)
        .toList();
  }

  private ExampleCommand duty(Step.Obligation duty, Set<String> wanted) {
    List<String> answers = duty.answers().stream().map(org.candour.domain.form.Option::id).toList();
    Optional<String> answer =
        answers.isEmpty() ? Optional.empty() : Optional.of(pick(duty, wanted, answers));
    if (duty.owner() instanceof Owner.ByAgency each) {
      return byAgency(duty, each, answer);
    }
    return new ExampleCommand.Do(
        duty.id(), answer, Optional.empty(), ExampleCommand.Answers.filled());
  }

  /**
   * Involves one agency if the step needs it, submits every agency's answer but the last, and
   * returns the last.
   */
  private ExampleCommand byAgency(
      Step.Obligation duty, Owner.ByAgency each, Optional<String> answer) {
    Framework framework = runner.run().framework();
    if (each instanceof Owner.EachInvolvedAgency) {
      submit(new ExampleCommand.Involve(Set.of(framework.agencies().keySet().iterator().next())));
    }
    List<ExampleCommand> acts =
        asked(duty, each, framework).stream()
            .<ExampleCommand>map(
                a ->
                    new ExampleCommand.Do(
                        duty.id(), answer, Optional.of(a), ExampleCommand.Answers.filled()))
            .toList();
    acts.subList(0, acts.size() - 1).forEach(this::submit);
    return acts.get(acts.size() - 1);
  }

  private Set<String> asked(Step.Obligation duty, Owner.ByAgency each, Framework framework) {
    if (duty.guard().answered().isEmpty()) {
      return each.asked(
          Set.of(framework.agencies().keySet().iterator().next()), framework.register());
    }
    Set<String> asked =
        duty.guard().answered().stream()
            .flatMap(this::answered)
            .collect(Collectors.toCollection(TreeSet::new));
    if (asked.isEmpty()) {
      throw new InvalidExampleException(
          "No agency gave a response that requires “" + duty.name() + "”.");
    }
    return asked;
  }

  /** Returns the agencies that gave one of the required answers at an earlier step. */
  private Stream<String> answered(After how) {
    StepStatus earlier = status(how.step());
    Set<String> labels =
        ((Step.Obligation) earlier.step())
            .answers().stream()
                .filter(answer -> how.outcomes().contains(answer.id()))
                .map(org.candour.domain.form.Option::label)
                .collect(Collectors.toSet());
    return earlier.byAgency().entrySet().stream()
        .filter(
            agencyAnswer -> how.outcomes().isEmpty() || labels.contains(agencyAnswer.getValue()))
        .map(Map.Entry::getKey);
  }

  private String pick(Step step, Set<String> wanted, List<String> all) {
    return Optional.ofNullable(goal.taking().get(step.id()))
        .or(() -> all.stream().filter(wanted::contains).findFirst())
        .or(() -> all.stream().findFirst())
        .orElseThrow(() -> new InvalidExampleException("“" + step.name() + "” has no outcome."));
  }

  private void submit(ExampleCommand command) {
    EngineReply reply =
        runner.perform(
            new ExampleAction(
                action.location(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("Invented."),
                action.review(),
                command));
    if (!reply.refused().isEmpty()) {
      String why = reply.refused().stream().map(Reason::message).collect(Collectors.joining(" "));
      throw new InvalidExampleException("An earlier step was refused: " + why);
    }
  }
}
