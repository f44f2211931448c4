package org.candour.persistence;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.CaseSummary;

/** One row in each table of imported history and of summaries. */
final class HistoryRows {
  static final String ID = "past-1";
  static final LocalDate DAY = LocalDate.of(2024, 4, 1);
  static final AccessScope READER =
      new AccessScope(TestStore.SAM, false, Set.of("body:board"), DAY);

  private HistoryRows() {}

  static void fill(Store.Tx tx, PartnershipId partnership, String caseId) {
    Optional<LocalDate> none = Optional.empty();
    PastItem item =
        new PastItem(
            "a",
            PastItem.Kind.ACTION,
            "",
            "",
            "Ring.",
            List.of(),
            false,
            new PastItem.Progress(
                "",
                ActionSummary.Status.IN_PROGRESS,
                Optional.of(DAY),
                none,
                Optional.empty(),
                none),
            "",
            "");
    PastReview.Dates dates = new PastReview.Dates(DAY, none, none, none, none, none);
    tx.repository(HistoryRepository.class)
        .save(
            partnership,
            List.of(
                new PastReview(
                    ID, "R1", "rapid", "", "", dates, List.of(), "", "", DAY, List.of(item))));
    tx.repository(SummaryRepository.class)
        .put(
            partnership,
            tx.cases().byId(partnership, caseId).orElseThrow(),
            new CaseSummary(List.of(), Map.of(), false, Optional.empty()));
  }
}
