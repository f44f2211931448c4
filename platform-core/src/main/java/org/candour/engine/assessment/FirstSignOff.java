package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the first sign-off of a document that was then corrected and signed off again. It decides
 * whether the step was on time, so that putting a mistake right does not make the work late.
 */
record FirstSignOff(ReviewType type, ReviewJournalIndex review, Journal journal) {

  StepStatus applyTo(StepStatus status) {
    Step step = status.step();
    if (status.state() != StepStatus.State.MET
        || review.of(step.id()).size() < 2
        || !step.signsOffDocument()
        || !StepGraph.approves(step, status.outcome().orElse(""))) {
      return status;
    }
    // What an outside body asks for is new work, with its own deadlines.
    long since = OutsideSendBack.latest(type, review).map(KnownEntry::sequence).orElse(0L);
    List<KnownEntry> approvals =
        review.of(step.id()).stream()
            .filter(known -> known.sequence() > since)
            .filter(known -> ReviewJournalIndex.completedBy(known.event()).isPresent())
            .filter(
                known ->
                    StepGraph.approves(
                        step, ReviewJournalIndex.outcomeOf(known.event()).orElse("")))
            .toList();
    for (int index = 0; index + 1 < approvals.size(); index++) {
      if (hasNewVersionBetween(approvals.get(index), approvals.get(index + 1))) {
        return status.with(status.result().firstMetAt(approvals.get(index).happened()));
      }
    }
    return status;
  }

  /** Without a new version, the step was taken again because the first sign-off did not stand. */
  private boolean hasNewVersionBetween(KnownEntry first, KnownEntry second) {
    return journal
        .active()
        .filter(
            known -> known.sequence() > first.sequence() && known.sequence() < second.sequence())
        .anyMatch(
            known ->
                known.event() instanceof FileEvent.FileAttached file
                    && file.document().isPresent()
                    && file.review().equals(Optional.of(review.id())));
  }
}
