package org.candour.application.work.worklist;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueFilter;
import org.candour.domain.time.DueDates;

/**
 * The due dates that the case list shows to one reader, by case id.
 *
 * @param earliest each case's earliest deadline or target
 * @param missed each case's earliest missed deadline
 */
record VisibleDueDates(Map<String, Instant> earliest, Map<String, Instant> missed) {
  /** The most cases that are read at once. */
  private static final int BATCH = 200;

  /** Reads any number of cases, narrowing the scope to each batch as a page of the list does. */
  static VisibleDueDates inBatches(RequestContext request, AccessScope scope, List<CaseRow> cases) {
    Map<String, Instant> earliest = new HashMap<>();
    Map<String, Instant> missed = new HashMap<>();
    for (int from = 0; from < cases.size(); from += BATCH) {
      List<CaseRow> batch = cases.subList(from, Math.min(cases.size(), from + BATCH));
      VisibleDueDates dates = of(VisibleProgress.of(request, scope, batch), batch);
      earliest.putAll(dates.earliest());
      missed.putAll(dates.missed());
    }
    return new VisibleDueDates(earliest, missed);
  }

  static VisibleDueDates of(VisibleProgress progress, List<CaseRow> cases) {
    RequestContext request = progress.request();
    TaskQuery tasks = new TaskQuery(request, progress.scope());
    Map<String, Instant> earliest = new HashMap<>();
    if (request.caller().canSeeAccessLog()) {
      cases.forEach(row -> row.nextDueAt().ifPresent(due -> earliest.put(row.id(), due)));
    } else {
      earliest.putAll(tasks.earliest(DueFilter.all(), cases.stream().map(CaseRow::id).toList()));
    }
    List<String> passed =
        earliest.entrySet().stream()
            .filter(due -> DueDates.hasPassed(due.getValue(), request.now()))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return new VisibleDueDates(
        earliest, tasks.earliest(DueFilter.overdueAt(request.now()), passed));
  }

  Optional<Instant> next(CaseRow row) {
    return Optional.ofNullable(earliest.get(row.id()));
  }

  Optional<Instant> overdueFrom(CaseRow row) {
    return Optional.ofNullable(missed.get(row.id()));
  }
}
