package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;

/** The steps that must follow a given step of a review. */
public record FollowingSteps(ReviewStatus review, String step) {

  /**
   * Returns the following steps' deadlines that fall on or before this day, and so would have no
   * time left if the step were taken then. Deadlines counted from the step itself move with it and
   * are left out.
   */
  public List<StepDeadline> deadlinesLeftNoTime(LocalDate day) {
    Set<String> after = review.type().from(step);
    return review.steps().stream()
        .filter(later -> !later.step().id().equals(step) && !later.isDone())
        .filter(later -> after.contains(later.step().id()))
        .flatMap(
            later ->
                later.due().stream()
                    .filter(due -> due.isOpen() && !movesAlong(later.step(), due, after)))
        .filter(due -> due.day().filter(last -> !day.isBefore(last)).isPresent())
        .toList();
  }

  private static boolean movesAlong(Step later, StepDeadline due, Set<String> steps) {
    return later.limits().stream()
        .filter(limit -> limit.rule().equals(due.rule()))
        .flatMap(limit -> governingAnchors(limit.shape(), due))
        .flatMap(DeadlineAnchor::parts)
        .anyMatch(
            anchor ->
                (anchor instanceof DeadlineAnchor.NextMeeting next && !next.anyOfIts())
                    || (anchor instanceof DeadlineAnchor.StepMet met && steps.contains(met.step()))
                    || (anchor instanceof DeadlineAnchor.StepPlanned plan
                        && steps.contains(plan.step())));
  }

  /** Of several clocks, only the one that gives the current date can move it. */
  private static Stream<DeadlineAnchor> governingAnchors(TimeLimitShape shape, StepDeadline due) {
    return shape instanceof TimeLimitShape.Earliest earliest && due.calculation().isPresent()
        ? earliest.of().stream()
            .filter(clock -> clock.limit().equals(due.calculation().get().limit()))
            .map(TimeLimitShape.Within::anchor)
        : shape.anchors().stream();
  }
}
