package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.ReasonRequirement;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;

/** Determines when a step requires a stated reason, given the facts of the case. */
record RequiredReasons(Step step, Facts facts) {

  /** Returns the requirements that apply before it is known how the body will meet. */
  Stream<Reason> requiredBefore() {
    return owed(Optional.empty());
  }

  /** Returns the requirements that apply when the step is taken, at a meeting if a body owns it. */
  Stream<Reason> owed(Optional<Sitting> at) {
    return step.guard().reasons().stream()
        .flatMap(reasonRequirement -> owed(reasonRequirement, at));
  }

  private Stream<Reason> owed(ReasonRequirement reasonRequirement, Optional<Sitting> at) {
    Optional<Finding> found = reasonRequirement.onlyWhen().map(c -> c.evaluate(facts));
    boolean factsMatch = found.map(f -> f.answer() == Answer.YES).orElse(true);
    boolean modeMatches =
        reasonRequirement.held().isEmpty()
            || at.flatMap(RequiredReasons::meetingMode).equals(reasonRequirement.held());
    return factsMatch && modeMatches ? Stream.of(reason(reasonRequirement, found)) : Stream.empty();
  }

  private Reason reason(ReasonRequirement reasonRequirement, Optional<Finding> found) {
    List<String> because =
        Stream.concat(
                reasonRequirement
                    .held()
                    .map(
                        mode ->
                            mode == MeetingMode.REMOTE
                                ? "no member is attending in person"
                                : "the group is meeting in person")
                    .stream(),
                found.map(Finding::why).stream())
            .toList();
    return Reason.of(
        overridable(reasonRequirement.rule()),
        "why",
        "“"
            + step.name()
            + "” needs a reason"
            + (because.isEmpty() ? "" : ", because " + String.join(", and ", because))
            + ".");
  }

  /** Never refuses outright: the user is asked for a reason instead. */
  private static Rule overridable(Rule rule) {
    return rule.level() == Enforcement.REFUSE ? rule.at(Enforcement.REFUSE_UNLESS_REASON) : rule;
  }

  /** A meeting counts as remote if no seated member is in the room. */
  private static Optional<MeetingMode> meetingMode(Sitting at) {
    List<Attendee> seated =
        at.present().stream().filter(attendee -> attendee.seat().isPresent()).toList();
    if (seated.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        seated.stream().allMatch(attendee -> attendee.mode() == MeetingMode.REMOTE)
            ? MeetingMode.REMOTE
            : MeetingMode.IN_ROOM);
  }
}
