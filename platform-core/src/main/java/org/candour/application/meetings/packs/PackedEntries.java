package org.candour.application.meetings.packs;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.Prefill;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.referrals.CaseReferrals;

/**
 * Tells whether a case's referrals and a review's returns are in a meeting's packs.
 *
 * @param keys the keys of all the parts in the packs
 */
record PackedEntries(
    String caseId, ReviewStatus review, CaseReferrals referrals, Set<String> keys) {

  /** Empty if the packs do not give the answer. */
  Optional<Boolean> answer(Prefill source) {
    return switch (source) {
      case REVIEWER_NAMED, EARLIEST_REMOVAL -> Optional.empty();
      case REFERRAL_IN_PACK ->
          Optional.of(
              referrals.all().stream()
                  .allMatch(referral -> referral.isNote() || isPacked(referral.sequence())));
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

  private boolean hasReturn(StepStatus step, String agency) {
    return referrals
        .journal()
        .active()
        .filter(
            entry ->
                entry.event() instanceof ProgressEvent.StepDone done
                    && done.review().equals(review.review())
                    && done.step().equals(step.step().id())
                    && done.agency().equals(Optional.of(agency)))
        .reduce((earlier, later) -> later)
        .filter(latest -> isPacked(latest.sequence()))
        .isPresent();
  }

  /** A corrected entry's key has a suffix. */
  private boolean isPacked(long sequence) {
    String key = caseId + "/" + sequence;
    return keys.stream().anyMatch(packed -> packed.equals(key) || packed.startsWith(key + "."));
  }
}
