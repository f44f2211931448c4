package org.candour.application.reporting.history;

import java.util.List;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Reason;

/** Hands an imported review over to a case, so that the review is counted once. */
public record PastReviewContinuation(CommandContext context) {
  /**
   * Marks a past review as continued by a case, in the transaction that opens the case. Its
   * findings, recommendations and actions still count. Rolls back, with a reason for the field
   * {@code from}, if it is gone or already continued.
   */
  public void markContinued(String pastReviewId, CaseRow by) {
    if (!context.caller().canManageHistory()) {
      throw RollbackException.notFound("past review");
    }
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    HistoryRepository repository = context.repository(HistoryRepository.class);
    PastReview review =
        repository
            .find(context.partnership(), pastReviewId)
            .filter(PastReview::countsAsReview)
            .orElseThrow(PastReviewContinuation::unavailable);
    HistoryService.append(
        context.forFollowUp(), journal, new HistoryEvent.HistoryImported(List.of(review.id()), 0));
    repository.save(context.partnership(), List.of(review.continuedBy(LiveCase.of(by))));
  }

  private static RollbackException unavailable() {
    return RollbackException.refused(
        Reason.integrity("from", "That imported review has been removed, or is already a case.")
            .withRemedy("Check it under Imported history."));
  }
}
