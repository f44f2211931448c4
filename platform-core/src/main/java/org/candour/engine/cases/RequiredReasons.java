package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReasonRequirement;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.ValidationResult;

/** Determines when a step requires a stated reason, given the facts of the case. */
record RequiredReasons(Step step, Facts facts) {

  /** Returns the requirements that apply before it is known how the body will meet. */
  Stream<Reason> requiredBefore() {
    return ofStepAlone()
        .flatMap(requirement -> owed(requirement, Optional.empty(), Optional.empty()));
  }

  /** Adds the requirements that apply when the step is taken, at a meeting if a body owns it. */
  void check(Optional<Sitting> at, ValidationResult result) {
    for (ReasonRequirement requirement : ofStepAlone().toList()) {
      owed(requirement, at, Optional.empty())
          .forEach(
              reason ->
                  result.addViolation(
                      reason, requirement.held().map(this::howHeld).orElse(reason.message())));
    }
  }

  /** No form can ask in advance about how people attend, so the flag states what happened. */
  private String howHeld(MeetingMode mode) {
    return "“"
        + step.name()
        + "” was recorded at a meeting that "
        + (mode == MeetingMode.REMOTE ? "no member attended in person." : "was held in person.");
  }

  private Stream<ReasonRequirement> ofStepAlone() {
    return step.guard().reasons().stream()
        .filter(requirement -> requirement.unlessHeard().isEmpty());
  }

  /**
   * Returns the requirements that apply because the owner of another step has neither completed it
   * nor come to the meeting.
   */
  Stream<Reason> owedForUnheard(
      ReviewStatus review, Optional<Sitting> at, BiPredicate<Owner, PersonId> isHeldBy) {
    List<Attendee> present = at.map(Sitting::present).orElse(List.of());
    Predicate<Step> ownerAttends =
        other ->
            present.stream().anyMatch(attendee -> isHeldBy.test(other.owner(), attendee.person()));
    return step.guard().reasons().stream()
        .flatMap(
            requirement ->
                requirement
                    .unlessHeard()
                    .flatMap(review::step)
                    .filter(RequiredReasons::isOutstanding)
                    .map(StepStatus::step)
                    .filter(ownerAttends.negate())
                    .stream()
                    .flatMap(unheard -> owed(requirement, at, Optional.of(unheard))));
  }

  private static boolean isOutstanding(StepStatus status) {
    return status.state() != StepStatus.State.MET
        && (status.state() != StepStatus.State.NOT_ASKED || status.overtaken());
  }

  private Stream<Reason> owed(
      ReasonRequirement reasonRequirement, Optional<Sitting> at, Optional<Step> unheard) {
    Optional<Finding> found = reasonRequirement.onlyWhen().map(c -> c.evaluate(facts));
    boolean factsMatch = found.map(f -> f.answer() == Answer.YES).orElse(true);
    boolean modeMatches =
        reasonRequirement.held().isEmpty()
            || at.flatMap(RequiredReasons::meetingMode).equals(reasonRequirement.held());
    return factsMatch && modeMatches
        ? Stream.of(reason(reasonRequirement, found, unheard))
        : Stream.empty();
  }

  private Reason reason(
      ReasonRequirement reasonRequirement, Optional<Finding> found, Optional<Step> unheard) {
    List<String> because =
        Stream.of(
                reasonRequirement
                    .held()
                    .map(
                        mode ->
                            mode == MeetingMode.REMOTE
                                ? "no member is attending in person"
                                : "the group is meeting in person"),
                found.map(Finding::why),
                unheard.map(
                    other ->
                        "“"
                            + other.name()
                            + "” has not been recorded and "
                            + other.owner().displayText()
                            + " is not present"))
            .flatMap(Optional::stream)
            .toList();
    return Reason.of(
        reasonRequirement.rule().overridable(),
        "why",
        "“"
            + step.name()
            + "” needs a reason"
            + (because.isEmpty() ? "" : ", because " + String.join(", and ", because))
            + ".");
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
