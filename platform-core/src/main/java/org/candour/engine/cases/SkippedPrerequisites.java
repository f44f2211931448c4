package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepPrerequisites;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.WaitingReasons;
import org.candour.engine.documents.Gaps;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the prerequisites of a step for a client of an older API version. A newly required step
 * that it leaves out is a gap, and that step's own prerequisites apply instead.
 */
record SkippedPrerequisites(ReviewStatus review, StepStatus status) {

  void addTo(ValidationResult result) {
    StepPrerequisites prerequisites = new StepPrerequisites(id -> review.step(id).orElseThrow());
    List<Reason> others = new ArrayList<>(status.waitsFor());
    Set<String> skipped = new HashSet<>();
    for (List<StepStatus> any : prerequisites.to(status.step()).first()) {
      if (others.remove(WaitingReasons.prerequisiteMissing(status.step(), any))) {
        require(any, prerequisites, skipped, result);
      }
    }
    result.addViolation(others);
  }

  private void require(
      List<StepStatus> any,
      StepPrerequisites prerequisites,
      Set<String> skipped,
      ValidationResult result) {
    Reason reason = WaitingReasons.prerequisiteMissing(status.step(), any);
    Optional<Step> newer = skippable(any);
    if (newer.isEmpty()) {
      result.addViolation(reason);
    } else if (skipped.add(newer.get().id())) {
      result.addNewRequirement(reason.withRule(newer.get().rule()), Gaps.before(newer.get()));
      prerequisites
          .to(newer.get())
          .first()
          .forEach(earlier -> require(earlier, prerequisites, skipped, result));
    }
  }

  /** Returns the newly required step among alternative prerequisites, if there is one. */
  static Optional<Step> skippable(List<StepStatus> any) {
    return any.stream()
        .map(StepStatus::step)
        .filter(step -> step.guard().newlyRequired())
        .findFirst();
  }
}
