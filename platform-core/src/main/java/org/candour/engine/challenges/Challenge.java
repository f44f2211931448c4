package org.candour.engine.challenges;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * A challenge that needs an answer. One that a scrutineer raises in a note or at one of their steps
 * holds up its subject. A {@linkplain #isDisagreement disagreement} with a decision holds up
 * nothing.
 *
 * @param target empty if it concerns the whole case
 * @param text empty if it has been erased, or none was given
 * @param superseded whether the step at which it was raised has since been passed without an
 *     answer, as a past event may be
 */
public record Challenge(
    KnownEntry entry,
    Optional<Target> target,
    String text,
    Optional<KnownEntry> answer,
    boolean superseded) {
  /**
   * A challenge's subject in its review.
   *
   * @param steps those at which the subject is decided or sent; none for a review's own report
   */
  public record Target(
      ReviewStatus review, List<Step> steps, Optional<String> section, String name) {
    public boolean isIn(String reviewId) {
      return review.review().equals(reviewId);
    }

    public boolean includes(ReviewStepKey key) {
      return isIn(key.review()) && steps.stream().anyMatch(step -> step.id().equals(key.step()));
    }

    private boolean leadsTo(ReviewStepKey key) {
      return isIn(key.review())
          && steps.stream().anyMatch(step -> review.type().from(step.id()).contains(key.step()));
    }
  }

  public long sequence() {
    return entry.sequence();
  }

  public Actor author() {
    return entry.entry().metadata().by();
  }

  public boolean isOpen() {
    return answer.isEmpty() && !superseded;
  }

  public boolean isNote() {
    return entry.event() instanceof ScrutinyEvent.ScrutinyNoted;
  }

  /** Whether an audit's report or the national Panel raised it against a decision that was made. */
  public boolean isDisagreement() {
    return entry.event() instanceof ScrutinyEvent.DecisionChallenged || isFromPanel();
  }

  /**
   * Whether the national Panel raised it. A policy may have a duty that records the Panel's view.
   */
  public boolean isFromPanel() {
    return entry.event() instanceof ProgressEvent.StepDone
        || (entry.event() instanceof ScrutinyEvent.DecisionChallenged challenged
            && challenged.audit().isEmpty());
  }

  /** Names a disagreement as a sentence does, without its reasons. */
  public String disagreementName() {
    return (isFromPanel() ? "the national Panel’s" : "the scrutineer’s")
        + " disagreement with the decision";
  }

  /** Returns the decision that it disagrees with; empty for any other challenge. */
  public Optional<ReviewStepKey> decision() {
    return target
        .filter(subject -> isDisagreement())
        .flatMap(
            subject ->
                subject.steps().stream()
                    .findFirst()
                    .map(step -> new ReviewStepKey(subject.review().review(), step.id())));
  }

  /** Whether its answer was to decide again. */
  public boolean isDecidedAgain() {
    return answer
        .filter(given -> given.event() instanceof ScrutinyEvent.DecisionReopened)
        .isPresent();
  }

  /** Returns which answer a disagreement was given; empty until then, and for other challenges. */
  public Optional<String> answerLabel() {
    return answer
        .filter(given -> isDisagreement())
        .map(given -> isDecidedAgain() ? "Decide again" : "The decision stands");
  }

  public Optional<String> answerText() {
    return answer.map(given -> textOf(given, Stream.of(ScrutinyEvent.ScrutinyNoted.TEXT)));
  }

  /** Whether it is about this review, or the whole case. */
  public boolean concerns(String review) {
    return target.map(subject -> subject.isIn(review)).orElse(true);
  }

  /**
   * Whether a step sends or approves its subject. Other duties go ahead, so that a challenge never
   * delays a notice.
   */
  public boolean concerns(String review, Step step) {
    if (isDisagreement()) {
      return false;
    }
    ReviewStepKey key = new ReviewStepKey(review, step.id());
    return step instanceof Step.Obligation
        ? target.filter(subject -> subject.includes(key)).isPresent()
        : target.map(subject -> subject.leadsTo(key)).orElse(true);
  }

  /** Whether it is about the review's report, or a decision that the report states. */
  public boolean concernsReport(String review) {
    return !isDisagreement()
        && concerns(review)
        && target.stream()
            .flatMap(subject -> subject.steps().stream())
            .noneMatch(Step.Obligation.class::isInstance);
  }

  static String textOf(KnownEntry entry, Stream<String> keys) {
    return keys.flatMap(key -> Stream.ofNullable(entry.event().answers().get(key)))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(Value::displayText)
        .collect(Collectors.joining("\n\n"));
  }
}
