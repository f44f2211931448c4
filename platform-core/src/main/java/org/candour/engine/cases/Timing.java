package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.form.Field;
import org.candour.framework.Framework;
import org.candour.pathway.Anchor;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * Checks whether a step is early or late. Too early may be refused. Too late is only flagged,
 * except that a plan, which can still be changed, may need a reason.
 */
record Timing(Framework framework, StepStanding standing, Judgement judgement) {
  private static final String LEFT_OUT =
      " The date is not repeated here, because it was counted from a personal fact.";

  /** Checks a step completed at this time. */
  void done(When when) {
    for (Due due : standing.due()) {
      early(due, when, "happened");
      if (passed(due, when)) {
        late(due, when);
      }
    }
  }

  /**
   * Checks a step planned for this time.
   *
   * @param input the field that holds the time, for error messages
   */
  void planned(When when, String input) {
    for (Due due : standing.due()) {
      early(due, when, input);
      if (passed(due, when)) {
        tooLate(due, when, input);
      }
    }
  }

  /**
   * Checks a corrected time. A correction records what happened, so nothing is refused, but a day
   * that a rule did not allow is flagged so that a correction cannot bypass the rule unnoticed.
   * Lateness is evident from the date itself.
   */
  void corrected(When when) {
    for (Due due : standing.due()) {
      Stream.concat(tooEarly(due, when).stream(), barred(due, when).stream())
          .forEach(
              reason ->
                  judgement.note(
                      Optional.of(due.rule()),
                      "Corrected to a day on which the rule does not allow it."
                          + (personal(due) ? LEFT_OUT : " " + reason.says())));
    }
  }

  private static boolean passed(Due due, When when) {
    return due.state() != Due.State.MISSED
        && due.dueBefore().map(before -> !when.start().isBefore(before)).orElse(false);
  }

  private void late(Due due, When when) {
    String how = personal(due) ? LEFT_OUT : " How the date was counted: " + due.says();
    if (due.target()) {
      judgement.note(Optional.of(due.rule()), "Done after its target date." + how);
    } else {
      // The amount of lateness would reveal the omitted date.
      String by =
          personal(due) ? "" : due.lateAt(when).map(": "::concat).map(l -> l + " late").orElse("");
      judgement.late(due.rule(), "Done after it was due" + by + "." + how);
    }
  }

  private void early(Due due, When when, String input) {
    tooEarly(due, when).ifPresent(reason -> against(due, reason.about(input), "Too early for “"));
    barred(due, when).ifPresent(reason -> against(due, reason.about(input), "Not on this day: “"));
  }

  /** Returns the refusal if the day is a blackout day. */
  static Optional<Reason> barred(Due due, When when) {
    return due.barred()
        .filter(days -> days.holds(when.day()))
        .map(
            days ->
                Reason.of(
                        due.rule(),
                        "happened",
                        "“"
                            + due.stepName()
                            + "” may not be on "
                            + Civil.words(when.day())
                            + ": not "
                            + days.words()
                            + ".")
                    .toMend("Choose " + Civil.words(days.free(when.day())) + " or later."));
  }

  static Optional<Reason> tooEarly(Due due, When when) {
    return due.opens()
        .filter(opens -> opens.tooEarly(when))
        .map(
            opens ->
                Reason.of(
                        due.rule(),
                        "happened",
                        when.words()
                            + " is too early for “"
                            + due.stepName()
                            + "”. The first day is "
                            + opens.date()
                            + ".")
                    .toMend("Choose " + opens.date() + " or later."));
  }

  private void tooLate(Due due, When when, String input) {
    String says = when.words() + " is after the date for “" + due.stepName() + "”. " + due.says();
    if (due.target()) {
      judgement.note(
          Optional.of(due.rule()), personal(due) ? "Planned after its target date." : says);
      return;
    }
    Reason reason =
        Reason.of(asked(due.rule()), input, says).toMend("Choose an earlier day if you can.");
    against(due, reason, "Planned after the date for “");
  }

  private void against(Due due, Reason reason, String begins) {
    judgement.against(
        reason, personal(due) ? begins + due.stepName() + "”." + LEFT_OUT : reason.says());
  }

  /** Lateness is never refused outright: a refusing rule asks for a reason instead. */
  private static Rule asked(Rule rule) {
    return rule.level() == Enforcement.REFUSE ? rule.at(Enforcement.REFUSE_UNLESS_REASON) : rule;
  }

  private boolean personal(Due due) {
    Step step = standing.step();
    return step.limits().stream()
        .filter(l -> l.rule().equals(due.rule()))
        .map(TimeLimit::shape)
        .flatMap(s -> s.anchors().stream())
        .flatMap(Anchor::parts)
        .anyMatch(this::personal);
  }

  private boolean personal(Anchor anchor) {
    return anchor instanceof Anchor.FactDate fact
        && Optional.ofNullable(framework.facts().get(fact.fact()))
            .map(Field::personal)
            .orElse(false);
  }
}
