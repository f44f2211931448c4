package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.Badge;
import org.candour.web.common.ReasonView;

/**
 * An upcoming deadline of a case: its date, who is responsible, the rule and where to act.
 *
 * @param count the progress as text (day n of m); empty if not meaningful
 * @param href the URL for doing the task now; empty if the user cannot
 * @param waits the steps that must be done first
 */
public record NextDue(
    String name,
    String owes,
    String day,
    String count,
    Badge badge,
    ReasonView rule,
    String href,
    List<String> waits) {

  /** Returns the case's main deadline: that of the next decision, or else the soonest. */
  static List<NextDue> clock(CaseView view, String base, Instant now) {
    return decision(view)
        .or(() -> dated(view).filter(d -> d.dayOf(now).isPresent()).findFirst())
        .map(d -> of(d, view, base, now))
        .stream()
        .toList();
  }

  /**
   * Returns the soonest deadline before that decision that falls to others. The user's own tasks
   * are listed separately.
   */
  static List<NextDue> ofOthers(CaseView view, String base, Instant now) {
    Optional<StepDeadline> decision = decision(view);
    return dated(view)
        .takeWhile(d -> !Optional.of(d).equals(decision))
        .map(d -> of(d, view, base, now))
        .filter(d -> d.href().isEmpty())
        .limit(1)
        .toList();
  }

  private static Stream<StepDeadline> dated(CaseView view) {
    return view.assessment().open().stream().filter(d -> d.dueBefore().isPresent());
  }

  private static Optional<StepDeadline> decision(CaseView view) {
    return dated(view).filter(d -> isOpenDecision(d, view)).findFirst();
  }

  private static boolean isOpenDecision(StepDeadline due, CaseView view) {
    return due.state() == StepDeadline.State.OPEN
        && view.assessment()
            .review(due.review())
            .flatMap(r -> r.step(due.step()))
            .map(StepStatus::step)
            .filter(Step.Decision.class::isInstance)
            .isPresent();
  }

  static NextDue of(StepDeadline due, CaseView view, String base, Instant now) {
    Optional<ReviewStatus> review = view.assessment().review(due.review());
    Optional<StepStatus> step = review.flatMap(r -> r.step(due.step()));
    return new NextDue(
        due.stepName(),
        DeadlineView.owes(due, step.map(s -> s.step().owner().name()).orElse(due.owesName())),
        DeadlineView.day(due),
        due.dayOf(now).orElse(""),
        Badge.of(due, now),
        ReasonView.of(due.rule()),
        review.map(r -> href(r, due, view, base, now)).orElse(""),
        review.flatMap(r -> step.map(s -> waitsFor(s, r))).orElse(List.of()));
  }

  /** Returns the names of the unfinished prerequisites. The steps page gives the full reasons. */
  private static List<String> waitsFor(StepStatus step, ReviewStatus review) {
    return step.state() != StepStatus.State.WAITS
        ? List.of()
        : step.step()
            .guard()
            .prerequisites()
            .flatMap(first -> review.step(first.step()).stream())
            .filter(first -> !first.isDone())
            .map(first -> first.step().name())
            .distinct()
            .toList();
  }

  private static String href(
      ReviewStatus review, StepDeadline due, CaseView view, String base, Instant now) {
    return new ToDoListBuilder(review, view, CaseHeader.stepsUrl(base, review.review()), now)
        .at(due.step())
        .orElse("");
  }
}
