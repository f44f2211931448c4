package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.StepTarget;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.ReasonView;

/**
 * View model of one review on the steps page.
 *
 * @param skipped the work that a decision closed before it was done
 * @param noLongerNeeded the other tasks that a decision overtook, which needed no reason
 * @param late the deadlines that were missed in work that has since been reopened or replaced
 * @param ended when and how it ended; empty while it is open
 * @param prohibited the actions that are prohibited in it
 */
public record ReviewPanel(
    String id,
    String type,
    Origin origin,
    List<DelayCard> delay,
    Steps steps,
    List<Finished> finished,
    List<Skipped> skipped,
    List<String> noLongerNeeded,
    List<LateWorkLine> late,
    String ended,
    List<ReasonView> prohibited) {

  /**
   * How the review came about.
   *
   * @param basis the framework and version that it uses, as text
   * @param agency the referring agency; empty if the reader may not know it
   */
  public record Origin(String basis, String opened, String agency) {}

  /** A completed step and its date, or the reason why it counts as answered without a response. */
  public record Finished(String name, String outcome, String when, List<DueLabel> timeliness) {}

  /** A skipped step, with the reason for skipping it or a note that none was given. */
  public record Skipped(String name, String status, String colour, String note) {}

  /**
   * The outstanding steps.
   *
   * @param stage the name of the current stage; empty if there is none, or the reader cannot know
   *     it
   * @param rows those that can be worked on or planned, or that already have a due date or a target
   */
  public record Steps(String stage, List<StageView> stages, List<StepRow> rows) {}

  static ReviewPanel of(ReviewStatus review, CaseView view, Instant now) {
    String agency =
        review.agency().isEmpty() ? "" : FrameworkNames.agency(view.framework(), review.agency());
    return new ReviewPanel(
        review.type().isOfCase() ? "case" : review.review(),
        ReviewName.of(review),
        new Origin(basis(review, view), review.opened().displayText(), agency),
        DelayCard.of(review, view),
        steps(review, view),
        finished(review, view, now),
        skipped(review, view),
        review.stepsAsDrawn().stream()
            .filter(step -> step.overtaken() && step.skip().isEmpty())
            .map(s -> s.step().taskName())
            .toList(),
        review.lateWorkBeyondSteps().stream().map(due -> LateWorkLine.of(due, view)).toList(),
        review
            .closed()
            .map(closed -> "This review " + closed.displayText())
            .or(() -> review.ended().map(ReviewPanel::done))
            .or(
                () ->
                    review
                        .heldOpenBy()
                        .map(
                            gap ->
                                gap.problem()
                                    + " This review stays open until the business unit fixes the policy and moves the case to the new version."))
            .orElse(""),
        ReasonView.of(review.prohibited()));
  }

  /** Whether any of its steps applies in this case. */
  boolean hasApplicableSteps() {
    return !steps.rows().isEmpty() || !finished.isEmpty() || !skipped.isEmpty();
  }

  /** Describes the framework version in use and, if the review was migrated, since when. */
  private static String basis(ReviewStatus review, CaseView view) {
    String since =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof CaseMigrated version
                        && (review.type().isOfCase()
                            || version.reviews().contains(review.review())))
            .reduce((first, later) -> later)
            .map(entry -> ", since " + LondonTime.format(entry.metadata().happened().day()))
            .orElse("");
    return view.framework().name() + ", version " + review.version() + " of its policy" + since;
  }

  private static String done(ReviewEnding last) {
    return "All tasks in this review are complete. The last was “"
        + last.by().orElseThrow().doneName()
        + "”, on "
        + last.when().displayText()
        + ".";
  }

  private static Steps steps(ReviewStatus review, CaseView view) {
    ReviewProgress progress = ReviewProgress.of(review, view.assessment().about());
    Optional<ReviewStage> stage = progress.currentStage();
    List<StepRow> rows = new ArrayList<>();
    Map<String, LocalDate> targets = StepTarget.daysIn(view, review);
    for (StepStatus status : review.stepsAsDrawn()) {
      if (status.state() == StepStatus.State.NOT_ASKED
          || status.step().sameAs().isPresent()
          || (status.step().isRepeatableMeeting() && review.type().isAtWill(status.step()))
          || (status.step().doneWith().isPresent() && status.due().isEmpty())
          || view.assessment().concernsOtherCases(review, status)) {
        continue;
      }
      Optional<LocalDate> target = Optional.ofNullable(targets.get(status.step().id()));
      StepRow row = StepRow.of(view, review, status, target);
      boolean isDateInStage =
          status.step().doneWith().isPresent()
              && stage.filter(found -> found.contains(status.step().id())).isPresent();
      if (row.hasLinks()
          || target.isPresent()
          || ReviewProgress.isActionable(status)
          || (!status.isDone()
              && (isDateInStage || !waitsForStep(review, status) || isRunning(status)))) {
        rows.add(row);
      }
    }
    // The few steps that a limited reader sees do not show how far the review has come.
    String name = view.reads(review.review()) ? stage.map(ReviewStage::name).orElse("") : "";
    boolean tracked = view.reads(review.review()) && view.assessment().closure().isEmpty();
    return new Steps(name, tracked ? StageView.of(review, progress, view) : List.of(), rows);
  }

  /** One that waits only for a fact is listed, because the reader may be able to supply it. */
  private static boolean waitsForStep(ReviewStatus review, StepStatus status) {
    return status.state() == StepStatus.State.WAITS
        && status
            .step()
            .guard()
            .prerequisites()
            .flatMap(first -> review.step(first.step()).stream())
            .anyMatch(first -> !first.isDone());
  }

  private static boolean isRunning(StepStatus status) {
    return status.due().stream().anyMatch(due -> due.isOpen() && due.dueBefore().isPresent());
  }

  private static List<Skipped> skipped(ReviewStatus review, CaseView view) {
    return review.stepsAsDrawn().stream()
        .filter(step -> step.skip().isPresent())
        .map(
            step ->
                new Skipped(
                    new SkipReason(step.step()).work(),
                    step.skip().orElseThrow().label(),
                    step.notDone() ? "yellow" : "grey",
                    step.notDone()
                        ? "No reason was given."
                        : view.skippedWork(review).reasonFor(step).orElse("")))
        .toList();
  }

  private static List<Finished> finished(ReviewStatus review, CaseView view, Instant now) {
    // The policy may withhold a retired step's answer, and no longer says from whom.
    Stream<StepStatus> retired =
        review.retired().stream().map(step -> step.withholding(Set.of(), true));
    return Stream.concat(retired, review.stepsAsDrawn().stream())
        .flatMap(StepStatus::occurrences)
        .filter(s -> s.state() == StepStatus.State.MET)
        .map(StepStatus::asMade)
        .map(
            s ->
                new Finished(
                    (s.fellShort() ? s.step().taskName() : s.step().doneName())
                        + SubjectView.about(s, view).map(". "::concat).orElse(""),
                    s.outcomeLabel().filter(label -> !label.equals("Done")).orElse(""),
                    s.history()
                        .silence()
                        .map(silent -> silent.why().message())
                        .or(() -> when(s))
                        .orElse(""),
                    s.due().stream()
                        .filter(due -> !due.isOpen() && due.dueBefore().isPresent())
                        .min(
                            Comparator.comparing(
                                    (StepDeadline due) -> due.state() == StepDeadline.State.MET)
                                .thenComparing(StepDeadline::target))
                        .map(due -> DueLabel.of(due, now))
                        .stream()
                        .toList()))
        .toList();
  }

  private static Optional<String> when(StepStatus step) {
    Optional<String> date = step.knownDate().map(EventTime::displayText);
    if (step.result().firstMet().isPresent()) {
      String first = step.result().firstMet().get().displayText();
      return date.map(latest -> first + ". A corrected version was signed off on " + latest + ".");
    }
    return step.doneOutside()
        ? Optional.of(date.orElse(Provenance.NO_DATE) + ". " + Provenance.LABEL + ".")
        : date;
  }
}
