package org.candour.engine.cases;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.progress.Assessment.Attention;
import org.candour.engine.progress.Assessment.ToLookAt;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.ReviewOpened;

/**
 * Selects the findings to bring to the attention of users who may not be viewing the case: a
 * referral that started no review, and a decision that would now be invalid. Any other entry
 * without effect leaves its step outstanding, so it is already on the work list.
 */
record Looking(CaseRecord record) {
  private static final String REFER_ANEW =
      "Open the review in this case with what was missing. If the case was opened by mistake, close"
          + " it as that.";

  /** Returns the findings, except those about referrals that have since been made again. */
  List<Attention> still(List<Attention> findings) {
    return findings.stream()
        .filter(one -> !(referral(one) && referredSince(one.place())))
        .map(
            one ->
                referral(one) ? new Attention(one.place(), one.reason().toMend(REFER_ANEW)) : one)
        .toList();
  }

  /** Returns the items needing attention, at most one for each entry. */
  List<ToLookAt> all(List<Attention> findings) {
    Map<Long, ToLookAt> all = new LinkedHashMap<>();
    for (Attention one : findings) {
      entry(one.place())
          .flatMap(known -> of(one, known))
          .ifPresent(its -> all.putIfAbsent(its.place(), its));
    }
    return List.copyOf(all.values());
  }

  private Optional<ToLookAt> of(Attention one, KnownEntry known) {
    return known.entry().effective() || referral(one)
        ? Optional.of(
            new ToLookAt(
                one.place(),
                known.entry().stamp().recorded(),
                !known.entry().effective(),
                one.reason().rule()))
        : Optional.empty();
  }

  private boolean referral(Attention one) {
    return entry(one.place())
        .filter(known -> !known.entry().effective() && known.what() instanceof ReviewOpened)
        .isPresent();
  }

  private boolean referredSince(long place) {
    return record.reviews().stream().anyMatch(review -> review.opening().place() > place);
  }

  private Optional<KnownEntry> entry(long place) {
    return record.all().stream().filter(known -> known.place() == place).findFirst();
  }
}
