package org.candour.application.work.worklist;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewFilter;

/** Lists cases by status and by the type, stage and outcome of their reviews. */
record FilteredCaseQuery(WorkListQueries lists) {
  /** The most candidates that are checked for one request. */
  private static final int MAX_CHECKED = 200;

  /**
   * Returns a page of matches, newest first.
   *
   * @param text the prefix of the case references; blank matches all
   */
  ListRows.Page<ListRows.CaseRow> page(String text, CaseListFilter filter, int number) {
    RequestContext request = lists.request();
    AccessScope scope = lists.to();
    CaseFilter cases =
        new CaseFilter(
            filter.statuses(), Optional.empty(), lists.byReference(text).referenceStart());
    if (filter.reviews().equals(ReviewFilter.NONE)) {
      PageOfCases page = request.tx().cases().list(request.partnership(), scope, cases, number);
      return page(page.rows(), number, page.total(), false);
    }
    ProgressRepository progress = request.repository(ProgressRepository.class);
    long skip = (number - 1L) * PageOfCases.SIZE;
    if (scope.everyCase()) {
      return page(
          progress.matching(
              request.partnership(), scope, cases, filter.reviews(), skip, PageOfCases.SIZE),
          number,
          progress.countMatching(request.partnership(), scope, cases, filter.reviews()),
          false);
    }
    // A match in the projection, even in the total, could reveal an outcome that is hidden from
    // them.
    List<CaseRow> candidates =
        progress.matching(request.partnership(), scope, cases, filter.reviews(), 0, MAX_CHECKED);
    Map<String, List<ReviewProgressRow>> visible =
        VisibleProgress.of(request, scope, candidates).reviewsOf(candidates);
    List<CaseRow> matches =
        candidates.stream()
            .filter(
                row ->
                    visible.getOrDefault(row.id(), List.of()).stream()
                        .anyMatch(filter.reviews()::matches))
            .toList();
    return page(
        matches.stream().skip(skip).limit(PageOfCases.SIZE).toList(),
        number,
        matches.size(),
        candidates.size() == MAX_CHECKED);
  }

  private ListRows.Page<ListRows.CaseRow> page(
      List<CaseRow> rows, int number, long total, boolean more) {
    return new ListRows.Page<>(lists.rows(rows, Map.of()), number, PageOfCases.SIZE, total, more);
  }
}
