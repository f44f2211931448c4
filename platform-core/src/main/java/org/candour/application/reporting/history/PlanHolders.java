package org.candour.application.reporting.history;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastReview;

/**
 * What an action plan can belong to: a past review, a live case or no review. The last two are
 * stored like a past review once they have an item.
 */
final class PlanHolders {
  static final String NO_REVIEW = "no-review";

  private PlanHolders() {}

  static List<PastReview> of(List<PastReview> stored, List<CaseRow> cases, LocalDate today) {
    Map<String, PastReview> holders = new LinkedHashMap<>();
    Set<String> continued = new HashSet<>();
    for (PastReview review : stored) {
      holders.put(review.id(), review);
      review.continuedIn().ifPresent(live -> continued.add(live.id()));
    }
    for (CaseRow row : cases) {
      if (!continued.contains(row.id())
          && !row.status().equals(JournalWriter.MISTAKE)
          && !row.kind().equals(JournalWriter.NO_REVIEW)) {
        // The same in every preview. No generated id begins with a letter.
        String id = "P" + row.id().substring(1);
        holders.put(
            id, empty(id, row.reference(), row.kind(), today).continuedBy(LiveCase.of(row)));
      }
    }
    holders.putIfAbsent(NO_REVIEW, empty(NO_REVIEW, "No review", "", today));
    return List.copyOf(holders.values());
  }

  private static PastReview empty(String id, String reference, String type, LocalDate today) {
    Optional<LocalDate> none = Optional.empty();
    return new PastReview(
        id,
        reference,
        type,
        "",
        "",
        new PastReview.Dates(today, none, none, none, none, none),
        List.of(),
        "",
        "an action plan",
        today,
        List.of(),
        PastReview.State.PLAN_ONLY,
        Optional.empty());
  }
}
