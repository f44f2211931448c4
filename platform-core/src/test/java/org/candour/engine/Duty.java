package org.candour.engine;

import java.util.List;
import org.candour.form.Ask;
import org.candour.form.Option;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;

/** A test builder for duty steps. */
public record Duty(Step.Obligation step) {
  public Duty by(TimeLimit... limits) {
    return new Duty(
        new Step.Obligation(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            List.of(limits),
            step.owner(),
            step.asks(),
            step.answers(),
            step.tells()));
  }

  Duty asking(Ask... asks) {
    return new Duty(
        new Step.Obligation(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            step.limits(),
            step.owner(),
            List.of(asks),
            step.answers(),
            step.tells()));
  }

  /** Copies the step so that it notifies these recipients. */
  static Step telling(Step plain, Owner... whom) {
    Step.Obligation step = (Step.Obligation) plain;
    return new Step.Obligation(
        step.id(),
        step.name(),
        step.rule(),
        step.guard(),
        step.limits(),
        step.owner(),
        step.asks(),
        step.answers(),
        List.of(whom));
  }

  /** Copies the step so that it needs prior approval from a manager of the agency. */
  static Step agreedFirst(Step plain) {
    Step.Obligation step = (Step.Obligation) plain;
    return new Step.Obligation(
        step.id(),
        step.name(),
        step.rule(),
        step.guard(),
        step.limits(),
        step.owner(),
        step.asks(),
        step.answers(),
        step.tells(),
        step.byReferral(),
        step.involving(),
        true);
  }

  Duty answering(String... answers) {
    List<Option> options =
        List.of(answers).stream().map(a -> new Option(a, a.replace('-', ' '))).toList();
    return new Duty(
        new Step.Obligation(
            step.id(),
            step.name(),
            step.rule(),
            step.guard(),
            step.limits(),
            step.owner(),
            step.asks(),
            options,
            step.tells()));
  }
}
