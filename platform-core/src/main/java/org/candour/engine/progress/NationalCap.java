package org.candour.engine.progress;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.FormerVersion;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * Brings forward the deadlines of the work towards a report that the national Panel expects before
 * the policy's date. An agency's return keeps the date that the agency was given, and a statutory
 * notice keeps its own.
 *
 * @param assessment the case, with the policy's dates
 */
public record NationalCap(Assessment assessment, Journal journal) {
  /** Returns a review with the dates to which it is held. */
  public ReviewStatus applyTo(ReviewStatus review) {
    ReviewStatus settled = review.former().map(was -> keepingPast(review, was)).orElse(review);
    return NationalDeadline.binding(review, assessment, journal)
        .filter(report -> !isBeingDoneAgain(review))
        .map(
            report ->
                settled.with(
                    settled.steps().stream()
                        .map(
                            step ->
                                isNeeded(step.step(), review, report) ? capped(step, report) : step)
                        .toList()))
        .orElse(settled);
  }

  /** Work that was done before a move, or before a decision was sent back, keeps its dates. */
  private ReviewStatus keepingPast(ReviewStatus review, FormerVersion former) {
    ReviewStatus held = applyTo(former.review());
    List<StepDeadline> earlier =
        Stream.concat(held.steps().stream(), held.retired().stream())
            .flatMap(step -> step.due().stream())
            .filter(due -> due.met().isPresent() && due.uncapped().isPresent())
            .toList();
    return review.with(
        withEarlier(review.steps(), earlier),
        new FormerVersion(
            held.with(withEarlier(former.review().steps(), earlier)),
            withEarlier(former.retired(), earlier),
            former.moved(),
            former.sentBack()));
  }

  private static List<StepStatus> withEarlier(List<StepStatus> steps, List<StepDeadline> earlier) {
    return earlier.isEmpty()
        ? steps
        : steps.stream()
            .map(
                step ->
                    step.withDeadlines(
                        step.due().stream().map(due -> asHeld(due, earlier)).toList()))
            .toList();
  }

  private static StepDeadline asHeld(StepDeadline due, List<StepDeadline> earlier) {
    return earlier.stream()
        .filter(
            was ->
                was.step().equals(due.step())
                    && was.rule().id().equals(due.rule().id())
                    && was.target() == due.target()
                    && was.met().equals(due.met())
                    && was.uncapped()
                        .map(DeadlineCalculation::tooLateFrom)
                        .equals(due.calculation().map(DeadlineCalculation::tooLateFrom)))
        .findFirst()
        .orElse(due);
  }

  /** Work that was sent back after the report had gone is not owed by the Panel's first date. */
  private static boolean isBeingDoneAgain(ReviewStatus review) {
    return review
        .former()
        .filter(
            was ->
                (was.sentBack() && FirstLimit.of(was.review()).flatMap(FirstLimit::met).isPresent())
                    || isBeingDoneAgain(was.review()))
        .isPresent();
  }

  private static boolean isNeeded(
      Step step, ReviewStatus review, NationalDeadline.Progress report) {
    return !(step.owner() instanceof Owner.ByAgency)
        && !StatutoryNotices.of(review.type()).includes(step.id())
        && report.steps().stream()
            .anyMatch(last -> last.equals(step.id()) || review.type().precedes(step.id(), last));
  }

  private StepStatus capped(StepStatus step, NationalDeadline.Progress report) {
    Instant end = LondonTime.endOf(report.due());
    String because =
        "the referral was late and the national Panel counts from "
            + LondonTime.format(report.start());
    return step.withDeadlines(
        step.due().stream()
            .map(
                due ->
                    due.extendedFrom().isEmpty()
                            && due.dueBefore().filter(end::isBefore).isPresent()
                        ? due.broughtForward(end, because, assessment.about())
                        : due)
            .toList());
  }
}
