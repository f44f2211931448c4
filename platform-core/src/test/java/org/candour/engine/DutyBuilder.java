package org.candour.engine;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ObligationFixture;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.pathway.TimeLimit;

/** A test builder for duty steps. */
public record DutyBuilder(Step.Obligation step) {
  public DutyBuilder by(TimeLimit... limits) {
    return new DutyBuilder(
        ObligationFixture.of(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            List.of(limits),
            step.owner(),
            step.questions(),
            step.answers(),
            step.recipients()));
  }

  DutyBuilder asking(PathwayQuestion... questions) {
    return new DutyBuilder(
        ObligationFixture.of(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            step.limits(),
            step.owner(),
            List.of(questions),
            step.answers(),
            step.recipients()));
  }

  /** Copies the step so that it notifies these recipients. */
  static Step notifying(Step plain, Owner... whom) {
    Step.Obligation step = (Step.Obligation) plain;
    return ObligationFixture.of(
        step.id(),
        step.name(),
        step.rule(),
        step.guard(),
        step.limits(),
        step.owner(),
        step.questions(),
        step.answers(),
        List.of(whom));
  }

  /** Copies the step so that it needs prior approval from a manager of the agency. */
  static Step withManagerApproval(Step plain) {
    Step.Obligation step = (Step.Obligation) plain;
    return new Step.Obligation(
        step.id(),
        step.name(),
        step.rule(),
        step.guard(),
        step.limits(),
        step.owner(),
        step.questions(),
        new Step.Obligation.Responses(step.answers(), step.involving(), true),
        step.recipients(),
        new Step.Obligation.Completion(
            step.byReferral(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        StepLabels.NONE);
  }

  DutyBuilder answering(String... answers) {
    List<Option> options =
        List.of(answers).stream().map(a -> new Option(a, a.replace('-', ' '))).toList();
    return new DutyBuilder(
        ObligationFixture.of(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            step.limits(),
            step.owner(),
            step.questions(),
            options,
            step.recipients()));
  }

  /** Makes requesting the returns of the given step complete this one. Call it last. */
  DutyBuilder requesting(String returns) {
    return new DutyBuilder(
        new Step.Obligation(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            step.limits(),
            step.owner(),
            step.questions(),
            new Step.Obligation.Responses(step.answers(), step.involving(), false),
            step.recipients(),
            new Step.Obligation.Completion(
                step.byReferral(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(returns),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            StepLabels.NONE));
  }
}
