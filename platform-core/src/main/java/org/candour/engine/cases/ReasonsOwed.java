package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.Attendee;
import org.candour.body.Mode;
import org.candour.criteria.Answer;
import org.candour.criteria.Facts;
import org.candour.criteria.Finding;
import org.candour.journal.Sitting;
import org.candour.pathway.ReasonOwed;
import org.candour.pathway.Step;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;

/** Determines when a step requires a stated reason, given the facts of the case. */
record ReasonsOwed(Step step, Facts facts) {

  /** Returns the requirements that apply before it is known how the body will meet. */
  Stream<Reason> beforehand() {
    return owed(Optional.empty());
  }

  /** Returns the requirements that apply when the step is taken, at a meeting if a body owns it. */
  Stream<Reason> owed(Optional<Sitting> at) {
    return step.guard().reasons().stream().flatMap(its -> owed(its, at));
  }

  private Stream<Reason> owed(ReasonOwed its, Optional<Sitting> at) {
    Optional<Finding> found = its.onlyWhen().map(c -> c.judge(facts));
    boolean here = found.map(f -> f.answer() == Answer.YES).orElse(true);
    boolean so = its.held().isEmpty() || at.flatMap(ReasonsOwed::held).equals(its.held());
    return here && so ? Stream.of(reason(its, found)) : Stream.empty();
  }

  private Reason reason(ReasonOwed its, Optional<Finding> found) {
    List<String> because =
        Stream.concat(
                its
                    .held()
                    .map(
                        mode ->
                            mode == Mode.REMOTE
                                ? "nobody with a seat is in the room"
                                : "the body meets in person")
                    .stream(),
                found.map(Finding::why).stream())
            .toList();
    return Reason.of(
        yielding(its.rule()),
        "why",
        "“"
            + step.name()
            + "” takes a reason"
            + (because.isEmpty() ? "" : ", because " + String.join(", and ", because))
            + ".");
  }

  /** Never refuses outright: the user is asked for a reason instead. */
  private static Rule yielding(Rule rule) {
    return rule.level() == Enforcement.REFUSE ? rule.at(Enforcement.REFUSE_UNLESS_REASON) : rule;
  }

  /** A meeting counts as remote if no seated member is in the room. */
  private static Optional<Mode> held(Sitting at) {
    List<Attendee> seated = at.present().stream().filter(one -> one.seat().isPresent()).toList();
    return seated.isEmpty()
        ? Optional.empty()
        : Optional.of(
            seated.stream().allMatch(one -> one.mode() == Mode.REMOTE)
                ? Mode.REMOTE
                : Mode.IN_ROOM);
  }
}
