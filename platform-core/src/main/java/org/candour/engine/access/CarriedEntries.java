package org.candour.engine.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * What a full reader of a review that opened decided gets of the reviews before it: their returns,
 * and the decision that was carried. It does not make them a full reader of those reviews.
 *
 * @param reviews the earlier reviews that they do not read in their own right
 * @param returns the steps of those reviews that asked for returns
 * @param decisions the sequence numbers of the entries that made the decision
 */
record CarriedEntries(Set<String> reviews, Set<ReviewStepKey> returns, Set<Long> decisions) {

  /**
   * Finds them for one person.
   *
   * @param reads tests whether the person is a full reader of a review
   */
  static CarriedEntries of(Journal journal, Assessment assessment, Predicate<String> reads) {
    if (assessment.reviews().size() < 2) {
      return new CarriedEntries(Set.of(), Set.of(), Set.of());
    }
    ReviewChain chain = ReviewChain.in(journal);
    SetAsideReviews setAside = SetAsideReviews.in(journal);
    List<ReviewStatus> read =
        assessment.standingReviews().stream().filter(later -> reads.test(later.review())).toList();
    List<ReviewStatus> earlier =
        read.stream()
            .flatMap(later -> chain.decidedIn(later.review()))
            .filter(id -> !reads.test(id) && !setAside.isMistake(id))
            .flatMap(id -> assessment.review(id).stream())
            .toList();
    // A carried decision has the earlier one's sequence number for as long as that one is in force.
    Set<Long> inUse = sequences(decisions(read));
    Stream<StepStatus> carried =
        decisions(earlier)
            .filter(made -> !made.step().concernsCosts())
            .filter(made -> made.sequence().filter(inUse::contains).isPresent());
    return new CarriedEntries(
        earlier.stream().map(ReviewStatus::review).collect(Collectors.toSet()),
        earlier.stream().flatMap(CarriedEntries::returnSteps).collect(Collectors.toSet()),
        sequences(carried.flatMap(made -> Stream.of(made, made.inForce()))));
  }

  private static Stream<StepStatus> decisions(List<ReviewStatus> reviews) {
    return reviews.stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision);
  }

  private static Set<Long> sequences(Stream<StepStatus> steps) {
    return steps.flatMap(step -> step.sequence().stream()).collect(Collectors.toSet());
  }

  /** A move to a version without the step does not hide its returns. */
  private static Stream<ReviewStepKey> returnSteps(ReviewStatus review) {
    return Stream.concat(
        review.type().steps().stream()
            .filter(step -> review.type().asksForReturn(step) && !step.concernsCosts())
            .map(step -> new ReviewStepKey(review.review(), step.id())),
        review.former().stream().flatMap(former -> returnSteps(former.review())));
  }

  boolean includes(JournalEntry entry) {
    return decisions.contains(entry.sequence())
        || returnOf(entry.event()).filter(returns::contains).isPresent();
  }

  boolean includes(StepStatus step) {
    return step.step() instanceof Step.Decision
        && step.sequence().filter(decisions::contains).isPresent();
  }

  /** Returns the step of what an agency sent. Chasing it and asking for time are not part of it. */
  private static Optional<ReviewStepKey> returnOf(JournalEvent event) {
    if (event instanceof QuestionEvent question) {
      return Optional.of(question.returnKey());
    }
    if (event instanceof FileAttached file) {
      return file.agency().flatMap(agency -> file.of());
    }
    boolean sent =
        (event instanceof StepDone done && done.agency().isPresent())
            || event instanceof ReturnEvent.ReturnUploaded
            || event instanceof ReturnEvent.ReturnRestricted;
    return sent ? ReviewStepKey.from(event) : Optional.empty();
  }
}
