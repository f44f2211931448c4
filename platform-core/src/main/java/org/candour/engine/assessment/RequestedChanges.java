package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.validation.KnownEntry;

/** An outside body's reply that asks for a document to be amended or resubmitted. */
public record RequestedChanges(OutsideApproval approval, KnownEntry entry, String outcome) {

  /** Returns the request that an entry of a review of this type makes, if it makes one. */
  public static Optional<RequestedChanges> madeBy(KnownEntry entry, ReviewType type) {
    return entry.event() instanceof EndorsementGiven given
        ? OutsideApproval.repliedAt(type, given.step())
            .filter(approval -> approval.asksForChanges(given.outcome()))
            .map(approval -> new RequestedChanges(approval, entry, given.outcome()))
        : Optional.empty();
  }

  /** Returns the requests that a case's entries make of one review, oldest first. */
  public static Stream<RequestedChanges> in(ReviewStatus review, List<KnownEntry> entries) {
    return entries.stream()
        .filter(
            entry ->
                entry.isActive()
                    && entry.event() instanceof EndorsementGiven given
                    && given.review().equals(review.review()))
        .flatMap(entry -> madeBy(entry, review.type()).stream());
  }

  public boolean isResubmission() {
    return approval.asksForResubmission(outcome);
  }

  /** Whether the changes can have a step repeated. Every other step stands. */
  public boolean mayRepeat(String step) {
    return approval.mayRepeat(step, outcome);
  }
}
