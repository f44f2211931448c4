package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Finds the entries that put a decision off. Sending a draft back is not a deferral. */
public final class DeferralEntries {
  private DeferralEntries() {}

  /** Returns those of one decision, oldest first. */
  public static List<KnownEntry> of(Step decision, ReviewStatus review, Journal journal) {
    if (review.type().isMatter() || decision.signsOffDocument()) {
      return List.of();
    }
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review.review(), decision.id()));
    return journal
        .active()
        .filter(
            known ->
                ReviewJournalIndex.decidedOption(known.event())
                    .filter(decision::goesBack)
                    .isPresent())
        .filter(known -> ReviewJournalIndex.completedBy(known.event()).equals(key))
        .sorted(
            Comparator.comparing((KnownEntry known) -> known.happened().day())
                .thenComparingLong(KnownEntry::sequence))
        .toList();
  }

  /**
   * Returns the latest deferral of a decision that is still awaited, if this person recorded it.
   */
  public static Optional<KnownEntry> pendingBy(
      PersonId person, Journal journal, Assessment assessment) {
    return assessment.standingReviews().stream()
        .filter(review -> review.ended().isEmpty())
        .flatMap(
            review ->
                review.steps().stream()
                    .filter(step -> step.step() instanceof Step.Decision && !step.isDone())
                    .flatMap(
                        step ->
                            of(step.step(), review, journal).stream()
                                .reduce((earlier, later) -> later)
                                .stream()))
        .filter(latest -> latest.entry().metadata().by().person().equals(person))
        .findFirst();
  }
}
