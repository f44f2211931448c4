package org.candour.application.work.worklist;

import java.time.Instant;
import java.util.Comparator;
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
    Matches matches = visibleMatches(scope, cases, filter.reviews());
    return slice(matches.rows(), matches.more(), number);
  }

  /**
   * Returns a page of matches in another order. Every match is read, because the next due date
   * depends on the reader. Cases that tie stay newest first.
   */
  ListRows.Page<ListRows.CaseRow> sorted(CaseListFilter filter, CaseOrder order, int number) {
    AccessScope scope = lists.to();
    Matches matches = allMatches(scope, filter);
    return slice(
        matches.rows().stream().sorted(comparator(order, scope, matches.rows())).toList(),
        matches.more(),
        number);
  }

  /**
   * The cases that match, newest first.
   *
   * @param more whether older cases were left unchecked
   */
  private record Matches(List<CaseRow> rows, boolean more) {}

  private Matches allMatches(AccessScope scope, CaseListFilter filter) {
    RequestContext request = lists.request();
    CaseFilter cases = new CaseFilter(filter.statuses(), Optional.empty(), Optional.empty());
    if (filter.reviews().equals(ReviewFilter.NONE)) {
      return new Matches(
          request.tx().cases().older(request.partnership(), scope, cases, "", Integer.MAX_VALUE),
          false);
    }
    return scope.everyCase()
        ? new Matches(candidates(scope, cases, filter.reviews(), Integer.MAX_VALUE), false)
        : visibleMatches(scope, cases, filter.reviews());
  }

  /**
   * A match in the projection, even in the total, could reveal an outcome that is hidden from the
   * reader.
   */
  private Matches visibleMatches(AccessScope scope, CaseFilter cases, ReviewFilter reviews) {
    List<CaseRow> candidates = candidates(scope, cases, reviews, MAX_CHECKED);
    Map<String, List<ReviewProgressRow>> visible =
        VisibleProgress.of(lists.request(), scope, candidates).reviewsOf(candidates);
    return new Matches(
        candidates.stream()
            .filter(
                row ->
                    visible.getOrDefault(row.id(), List.of()).stream().anyMatch(reviews::matches))
            .toList(),
        candidates.size() == MAX_CHECKED);
  }

  private List<CaseRow> candidates(
      AccessScope scope, CaseFilter cases, ReviewFilter reviews, int maximum) {
    RequestContext request = lists.request();
    return request
        .repository(ProgressRepository.class)
        .matching(request.partnership(), scope, cases, reviews, 0, maximum);
  }

  private Comparator<CaseRow> comparator(CaseOrder order, AccessScope scope, List<CaseRow> cases) {
    return switch (order) {
      case ADDED -> Comparator.comparing(CaseRow::id).reversed();
      case REFERRED_LATEST -> Comparator.comparing(CaseRow::openedAt).reversed();
      case REFERRED_EARLIEST -> Comparator.comparing(CaseRow::openedAt);
      case REFERENCE -> Comparator.comparing(CaseRow::reference);
      case NEXT_DUE -> {
        VisibleDueDates dates = VisibleDueDates.inBatches(lists.request(), scope, cases);
        yield Comparator.comparing(
            row -> dates.overdueFrom(row).or(() -> dates.next(row)).orElse(Instant.MAX));
      }
    };
  }

  private ListRows.Page<ListRows.CaseRow> slice(List<CaseRow> all, boolean more, int number) {
    return page(ListRows.Page.of(all, number, PageOfCases.SIZE).rows(), number, all.size(), more);
  }

  private ListRows.Page<ListRows.CaseRow> page(
      List<CaseRow> rows, int number, long total, boolean more) {
    return new ListRows.Page<>(lists.rows(rows, Map.of()), number, PageOfCases.SIZE, total, more);
  }
}
