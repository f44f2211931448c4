package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.domain.form.Prefill;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * Tells whether a review's referral and returns are in a meeting's packs.
 *
 * @param keys the keys of all the parts in the packs
 */
record PackedEntries(
    String caseId, ReviewStatus review, List<JournalEntry> journal, Set<String> keys) {

  /** Empty if the packs do not give the answer. */
  Optional<Boolean> answer(Prefill source) {
    return switch (source) {
      case REVIEWER_NAMED, EARLIEST_REMOVAL -> Optional.empty();
      case REFERRAL_IN_PACK -> Optional.of(hasOpening() && hasFurtherReferrals());
      case RETURNS_IN_PACK ->
          review.steps().stream()
              .filter(
                  step ->
                      step.step() instanceof Step.Obligation duty
                          && review.type().asksForReturn(duty))
              .filter(step -> step.state() != StepStatus.State.WAITS)
              .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
              .flatMap(step -> step.agencies().stream().map(agency -> hasReturn(step, agency)))
              .reduce(Boolean::logicalAnd);
      case AGENCIES, ABSENT_AGENCIES, DECISION_MAKERS -> Optional.empty();
    };
  }

  private boolean hasFurtherReferrals() {
    return Journal.of(journal)
        .active(FurtherReferralEvent.ReferralAdded.class)
        .filter(added -> added.review().equals(review.review()))
        .allMatch(added -> isPacked(added::equals));
  }

  private boolean hasReturn(StepStatus step, String agency) {
    return isPacked(
        event ->
            event instanceof ProgressEvent.StepDone done
                && done.review().equals(review.review())
                && done.step().equals(step.step().id())
                && done.agency().equals(Optional.of(agency)));
  }

  /** Whether the latest matching entry is packed. A corrected entry's key has a suffix. */
  private boolean isPacked(Predicate<JournalEvent> matches) {
    return Journal.of(journal).known().stream()
        .filter(entry -> entry.isActive() && matches.test(entry.event()))
        .reduce((earlier, later) -> later)
        .map(entry -> caseId + "/" + entry.sequence())
        .filter(key -> keys.stream().anyMatch(k -> k.equals(key) || k.startsWith(key + ".")))
        .isPresent();
  }

  /** The opening of a review led elsewhere may be packed within the referral that was sent. */
  private boolean hasOpening() {
    return isPacked(
        event ->
            (event instanceof ReviewEvent.ReviewOpened opened
                    && opened.review().equals(review.review()))
                || (review.type().isLedElsewhere()
                    && event instanceof FurtherReferralEvent.ReferralAdded added
                    && added.review().equals(review.review())));
  }
}
