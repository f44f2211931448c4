package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.search.SearchResults;
import org.candour.domain.time.EventTime;

/**
 * The results of a search.
 *
 * @param paging absent when all results are returned at once
 */
public record CaseSearchResponse(
    List<Row> cases,
    Optional<List<SearchResults.MeetingMatch>> meetings,
    Optional<List<SearchResults.ReferralMatch>> referrals,
    Optional<Paging> paging,
    Optional<List<String>> notSearched)
    implements JsonResponse {
  /**
   * A case that matches.
   *
   * @param initials of the person whom it is about
   * @param place the matching entry
   * @param entry the title of that entry
   */
  public record Row(
      String reference,
      EventTime received,
      Optional<String> initials,
      Optional<Long> place,
      Optional<String> entry,
      Optional<ListRows.Found.Source> foundIn) {}

  /**
   * The totals over all pages.
   *
   * @param more whether counting stopped at {@code totalCases}
   */
  public record Paging(int page, int pages, long totalCases, long totalMeetings, boolean more) {}

  public static CaseSearchResponse of(SearchResults results) {
    ListRows.Page<ListRows.CaseRow> cases = results.cases();
    return new CaseSearchResponse(
        cases.rows().stream().map(CaseSearchResponse::row).toList(),
        Optional.of(results.meetings().rows()),
        Optional.of(results.referrals().rows()),
        Optional.of(
            new Paging(
                cases.number(),
                results.longerList().pages(),
                cases.total(),
                results.meetings().total(),
                cases.more())),
        Optional.of(results.notSearched()));
  }

  public static CaseSearchResponse of(List<ListRows.CaseRow> rows) {
    return new CaseSearchResponse(
        rows.stream().map(CaseSearchResponse::row).toList(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Row row(ListRows.CaseRow row) {
    Optional<ListRows.Found> entry = row.found().filter(found -> found.sequence() > 0);
    return new Row(
        row.reference(),
        row.received(),
        Optional.of(row.initials()).filter(initials -> !initials.isEmpty()),
        entry.map(ListRows.Found::sequence),
        entry.map(ListRows.Found::title),
        row.found().map(ListRows.Found::source));
  }
}
