package org.candour.engine.assessment;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.pathway.Owner;

/** Finds the agencies that one review involves or asks, which an {@link Owner} cannot know. */
public record ReviewAgencies(CaseFile caseFile, Instant knownAt, ReviewStatus review) {

  /** Returns the agencies that were named as involved or answered that they are. */
  public Set<String> involved() {
    return index().map(ReviewJournalIndex::involved).orElse(Set.of());
  }

  /**
   * Returns the agencies that are asked for a step or have answered it. A step's deadlines name
   * them, so the journal is read only for an open step that has none.
   */
  public Set<String> askedFor(StepStatus status) {
    if (!(status.step().owner() instanceof Owner.ByAgency each)
        || status.state() != StepStatus.State.OPEN
        || !status.due().isEmpty()) {
      return status.agencies();
    }
    Set<String> agencies = new TreeSet<>(status.agencies());
    caseFile
        .frameworks()
        .version(review.version())
        .flatMap(
            version ->
                index()
                    .map(
                        index ->
                            new AskedAgencies(
                                review.type(), index.reopened(review.type()), version.register())))
        .ifPresent(asked -> agencies.addAll(asked.of(status.step(), each)));
    return agencies;
  }

  private Optional<ReviewJournalIndex> index() {
    return new CaseJournalIndex(knownAt, caseFile).review(review.review());
  }
}
