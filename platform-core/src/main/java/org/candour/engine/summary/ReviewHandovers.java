package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.validation.Journal;

/** Finds which reviews of a case carry out another's decision, so that a chain counts once. */
record ReviewHandovers(Assessment assessment, Journal journal) {

  boolean followsOn(ReviewStatus review) {
    return predecessors(review).findAny().isPresent();
  }

  /** Whether it follows a decision to hold a full review. */
  boolean followsDecisionToReview(ReviewStatus review) {
    return predecessors(review)
        .anyMatch(earlier -> !Collections.disjoint(decided(earlier), ReviewConcepts.FULL_OUTCOMES));
  }

  /** Returns when a later review began to carry out its decision. */
  Optional<LocalDate> handedOver(ReviewStatus review) {
    return others(review)
        .flatMap(later -> handover(review, later).stream())
        .min(Comparator.naturalOrder());
  }

  /** Until a follow-on review was opened, the figures had the review before it. */
  LocalDate began(ReviewStatus review) {
    return followsOn(review) ? openedOn(review) : review.opened().day();
  }

  private Stream<ReviewStatus> others(ReviewStatus review) {
    return assessment.standingReviews().stream()
        .filter(other -> !other.review().equals(review.review()));
  }

  private Stream<ReviewStatus> predecessors(ReviewStatus review) {
    return others(review)
        .filter(earlier -> handover(earlier, review).equals(Optional.of(openedOn(review))));
  }

  private LocalDate openedOn(ReviewStatus review) {
    return journal
        .activeEntries(ReviewOpened.class)
        .filter(entry -> ((ReviewOpened) entry.event()).review().equals(review.review()))
        .map(entry -> entry.happened().day())
        .findFirst()
        .orElse(review.opened().day());
  }

  /**
   * Without a record of it, a handover is inferred from the two types. The order of the journal
   * gives its direction, because two reviews can share every date.
   */
  private Optional<LocalDate> handover(ReviewStatus earlier, ReviewStatus later) {
    if (isOpenedBefore(earlier, later)) {
      return recordedHandover(earlier, later)
          .or(() -> Optional.of(openedOn(later)).filter(day -> seemsToFollow(earlier, later, day)));
    }
    return recordedHandover(earlier, later)
        .filter(day -> recordedHandover(later, earlier).isEmpty());
  }

  private boolean isOpenedBefore(ReviewStatus first, ReviewStatus second) {
    return journal
        .active(ReviewOpened.class)
        .map(ReviewOpened::review)
        .takeWhile(id -> !id.equals(second.review()))
        .anyMatch(first.review()::equals);
  }

  /** Returns the day given by a recorded link, or by a step that is {@code done by opening}. */
  private Optional<LocalDate> recordedHandover(ReviewStatus earlier, ReviewStatus later) {
    if (ReviewChain.in(journal).before(later.review()).anyMatch(earlier.review()::equals)) {
      return Optional.of(openedOn(later));
    }
    return earlier.steps().stream()
        .filter(step -> step.step().opens().equals(Optional.of(later.type().id())))
        .flatMap(step -> step.met().stream())
        .map(met -> met.day())
        .findFirst();
  }

  /** A review with a report has carried out its own decision. */
  private static boolean seemsToFollow(ReviewStatus earlier, ReviewStatus later, LocalDate opened) {
    if (ReviewOutcome.of(earlier).filter(made -> !made.decided().day().isAfter(opened)).isEmpty()
        || ReportSignOff.day(earlier.type(), earlier.steps()).isPresent()) {
      return false;
    }
    if (later.type().concept().equals(ReviewConcepts.EXERCISE_TYPE)) {
      return !earlier.type().concept().equals(ReviewConcepts.EXERCISE_TYPE)
          && decided(earlier).contains(ReviewConcepts.EXERCISE_OUTCOME);
    }
    return ReviewConcepts.FOLLOW_ON_TYPES.contains(later.type().concept())
        && !ReviewConcepts.FOLLOW_ON_TYPES.contains(earlier.type().concept())
        && !Collections.disjoint(decided(earlier), ReviewConcepts.FULL_OUTCOMES);
  }

  /** Returns what a review's outcome counts as. */
  private static Set<String> decided(ReviewStatus review) {
    return ReviewOutcome.of(review)
        .flatMap(made -> ((Step.Decision) made.decision().step()).option(made.option()))
        .map(option -> Set.copyOf(option.concepts()))
        .orElse(Set.of());
  }
}
