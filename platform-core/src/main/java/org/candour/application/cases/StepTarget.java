package org.candour.application.cases;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.TargetEvent;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.TaskTargets;
import org.candour.engine.validation.Journal;

/**
 * A step that can have a target, as a reader sees it.
 *
 * @param on its target; empty if it has none
 */
public record StepTarget(ReviewStatus review, StepStatus step, Optional<LocalDate> on) {

  /** Returns such steps of a review in their usual order; none unless the user reads it in full. */
  public static List<StepTarget> in(CaseView view, ReviewStatus review) {
    if (!view.reads(review.review()) || !view.toDeclare().isEmpty()) {
      return List.of();
    }
    TaskTargets targets = TaskTargets.in(Journal.of(view.history()));
    return review.stepsAsDrawn().stream()
        .filter(step -> TaskTargets.canHaveTarget(review, step))
        .map(step -> new StepTarget(review, step, targets.of(review, step)))
        .toList();
  }

  /** Returns the targets that are set in a review, by step id. */
  public static Map<String, LocalDate> daysIn(CaseView view, ReviewStatus review) {
    Map<String, LocalDate> days = new LinkedHashMap<>();
    if (view.history().stream().anyMatch(entry -> entry.event() instanceof TargetEvent)) {
      in(view, review)
          .forEach(
              target -> target.on().ifPresent(day -> days.put(target.step().step().id(), day)));
    }
    return days;
  }

  public static boolean canSet(CaseView view) {
    return view.caller().inBusinessUnit()
        && view.caller().canChangeCases()
        && view.toDeclare().isEmpty()
        && view.assessment().closure().isEmpty();
  }

  /** Returns the steps of the case whose targets the user may set. */
  public static List<StepTarget> settable(CaseView view) {
    return canSet(view)
        ? view.assessment().reviews().stream().flatMap(review -> in(view, review).stream()).toList()
        : List.of();
  }
}
