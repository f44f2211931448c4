package org.candour.engine.challenges;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The national Panel's view of a review's decision. A policy may record it with an endorsement or a
 * duty. Otherwise the business unit records a disagreement on its own.
 */
public record PanelView(Journal journal, FrameworkHistory frameworks, ReviewStatus review) {
  /** Returns the reviews whose decision the business unit can now record a disagreement with. */
  public static List<ReviewStatus> recordable(
      Journal journal, FrameworkHistory frameworks, Assessment assessment) {
    if (assessment.mistake().isPresent() || RetentionStatus.ended(journal).isPresent()) {
      return List.of();
    }
    return assessment.reviews().stream()
        .filter(review -> new PanelView(journal, frameworks, review).refusal().isEmpty())
        .toList();
  }

  /** Returns why a disagreement cannot be recorded on its own. */
  public Optional<Reason> refusal() {
    Optional<KnownEntry> decision =
        ReviewOutcome.of(review).flatMap(outcome -> decisionBefore(Long.MAX_VALUE));
    if (decision.isEmpty() || !wasTold()) {
      return Optional.of(
          Reason.integrity(
                  "review", "The national Panel has not been told of a decision in this review.")
              .withRemedy("Record that the decision was sent to the Panel first."));
    }
    if (disagreementAfter(decision.get()).isPresent()) {
      return Optional.of(
          Reason.integrity(
              "review",
              "The national Panel’s disagreement with this decision is already recorded."));
    }
    return review.steps().stream()
        .filter(PanelView::recordsView)
        .findFirst()
        .map(
            status ->
                Reason.integrity(
                        "review", "Your policy has a task for the national Panel’s response.")
                    .withRemedy("Use “" + status.step().taskName() + "”."));
  }

  /**
   * Whether an entry says that the Panel disagrees, under the version that it was recorded with.
   */
  static boolean disagrees(KnownEntry entry, FrameworkHistory frameworks) {
    return !entry.isOutside()
        && questionsIn(entry, frameworks)
            .anyMatch(
                field ->
                    Stream.ofNullable(entry.event().answers().get(field.id()))
                        .map(Value::open)
                        .anyMatch(field.yesAnswers()::contains));
  }

  private static Stream<Field> questionsIn(KnownEntry entry, FrameworkHistory frameworks) {
    return frameworks.version(entry.entry().metadata().framework()).stream()
        .flatMap(
            version ->
                entry.event().answers().keySet().stream()
                    .flatMap(id -> Stream.ofNullable(version.facts().get(id))))
        .filter(PanelView::asksView);
  }

  private static boolean asksView(Field field) {
    return field.means().equals(Optional.of(Meaning.PANEL_DISAGREES));
  }

  /**
   * Returns the review's latest decision on what follows the referral, as it was before an entry.
   */
  Optional<KnownEntry> decisionBefore(long sequence) {
    List<ReviewStepKey> decisions =
        ReviewOutcome.mainDecisions(review.type()).stream()
            .map(step -> new ReviewStepKey(review.review(), step.id()))
            .toList();
    return journal
        .active()
        .filter(entry -> entry.sequence() < sequence)
        .filter(entry -> ReviewJournalIndex.decidedOption(entry.event()).isPresent())
        .filter(entry -> ReviewStepKey.from(entry.event()).filter(decisions::contains).isPresent())
        .reduce((earlier, later) -> later);
  }

  /** Returns the first entry after a decision in which the Panel disagrees. */
  Optional<KnownEntry> disagreementAfter(KnownEntry decision) {
    return journal
        .active()
        .filter(entry -> entry.sequence() > decision.sequence())
        .filter(
            entry ->
                ReviewJournalIndex.reviewOf(entry.event()).equals(Optional.of(review.review())))
        .filter(
            entry ->
                entry.event() instanceof ScrutinyEvent.DecisionChallenged challenged
                    ? challenged.audit().isEmpty()
                    : entry.event() instanceof ProgressEvent.StepDone
                        && disagrees(entry, frameworks))
        .findFirst();
  }

  /** A notice of the incident itself says nothing of the decision. */
  private boolean wasTold() {
    StatutoryNotices notices = StatutoryNotices.of(review.type());
    return review.steps().stream()
        .anyMatch(
            status ->
                status.state() == StepStatus.State.MET
                    && status.step().tellsNationalPanel()
                    && !notices.includes(status.step().id()));
  }

  /** A duty is done only once, so it cannot record a disagreement that follows another response. */
  private static boolean recordsView(StepStatus status) {
    Step step = status.step();
    if (step instanceof Step.Endorsement) {
      return step.owner().isNationalPanel() && status.state() != StepStatus.State.NOT_ASKED;
    }
    return !status.isDone()
        && step.questions().stream().anyMatch(question -> asksView(question.field()));
  }
}
