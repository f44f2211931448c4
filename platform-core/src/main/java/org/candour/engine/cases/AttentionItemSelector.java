package org.candour.engine.cases;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.FurtherReferralEvent.ReferralAdded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.Assessment.WorkListItem;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.validation.KnownEntry;

/**
 * Selects the findings to bring to the attention of users who may not be viewing the case: a
 * referral that started no review, and a decision that would now be invalid. Any other entry
 * without effect leaves its step outstanding, so it is already on the work list.
 */
record AttentionItemSelector(CaseJournalIndex index) {
  private static final String REFER_ANEW =
      "Open the review in this case again with the missing information, or close the case"
          + " if it was opened by mistake.";

  /** Returns the findings, except those about referrals that have since been made again. */
  List<Attention> unresolved(List<Attention> findings) {
    return findings.stream()
        .filter(
            attention -> !(isIneffectiveReferral(attention) && referredSince(attention.sequence())))
        .map(
            attention ->
                isIneffectiveReferral(attention)
                    ? new Attention(attention.sequence(), attention.reason().withRemedy(REFER_ANEW))
                    : attention)
        .toList();
  }

  /** Returns the items needing attention, at most one for each entry. */
  List<WorkListItem> all(List<Attention> findings) {
    Map<Long, WorkListItem> all = new LinkedHashMap<>();
    for (Attention attention : findings) {
      entry(attention.sequence())
          .flatMap(known -> of(attention, known))
          .ifPresent(workListItem -> all.putIfAbsent(workListItem.sequence(), workListItem));
    }
    return List.copyOf(all.values());
  }

  private Optional<WorkListItem> of(Attention attention, KnownEntry known) {
    return known.entry().effective() || isIneffectiveReferral(attention)
        ? Optional.of(
            new WorkListItem(
                attention.sequence(),
                known.entry().metadata().recorded(),
                !known.entry().effective() || known.event() instanceof ReferralAdded,
                attention.reason().rule()))
        : Optional.empty();
  }

  private boolean isIneffectiveReferral(Attention attention) {
    return entry(attention.sequence())
        .filter(known -> !known.entry().effective() && known.event() instanceof ReviewOpened)
        .isPresent();
  }

  private boolean referredSince(long sequence) {
    return index.reviews().stream().anyMatch(review -> review.opening().sequence() > sequence);
  }

  private Optional<KnownEntry> entry(long sequence) {
    return index.journal().find(sequence);
  }
}
