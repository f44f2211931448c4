package org.candour.engine.progress;

import java.util.List;
import java.util.Map;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepLabels.Stage;

/**
 * The part of a review's progress that depends only on its type's steps. It is worked out once,
 * because one page summarises a review several times.
 *
 * @param stages the steps of each stage, in order
 * @param clocks the steps of each clock, by its caption, in order
 * @param measured the steps that {@link FirstLimit} measures
 */
record PathwayOutline(
    List<Step.Decision> mainDecisions,
    Map<Stage, List<Step>> stages,
    Map<String, List<Step>> clocks,
    MeasuredSteps measured) {

  static PathwayOutline of(ReviewType type) {
    return type.derivedFromSteps(
        PathwayOutline.class,
        () ->
            new PathwayOutline(
                ReviewOutcome.mainDecisions(type),
                StageCalculator.stepsByStage(type),
                ClockSelector.clocks(type),
                MeasuredSteps.of(type)));
  }
}
