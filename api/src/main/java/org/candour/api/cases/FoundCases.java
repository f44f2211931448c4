package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.request.Lists;
import org.candour.casework.search.SearchResults;
import org.candour.time.When;

/**
 * The results of a search.
 *
 * @param paging absent when all results are returned at once
 */
public record FoundCases(
    List<Row> cases,
    Optional<List<SearchResults.MeetingMatch>> meetings,
    Optional<Paging> paging,
    Optional<List<String>> notSearched)
    implements JsonBody {
  /**
   * A case that matches.
   *
   * @param initials of the person whom it is about
   * @param place the matching entry
   * @param entry the title of that entry
   */
  public record Row(
      String reference,
      When received,
      Optional<String> initials,
      Optional<Long> place,
      Optional<String> entry,
      Optional<Lists.Found.Source> foundIn) {}

  /**
   * The totals over all pages.
   *
   * @param more whether counting stopped at {@code totalCases}
   */
  public record Paging(int page, int pages, long totalCases, long totalMeetings, boolean more) {}

  static FoundCases of(SearchResults results) {
    Lists.Page<Lists.CaseRow> cases = results.cases();
    return new FoundCases(
        cases.rows().stream().map(FoundCases::row).toList(),
        Optional.of(results.meetings().rows()),
        Optional.of(
            new Paging(
                cases.number(),
                results.longerList().pages(),
                cases.total(),
                results.meetings().total(),
                cases.more())),
        Optional.of(results.notSearched()));
  }

  static FoundCases of(List<Lists.CaseRow> rows) {
    return new FoundCases(
        rows.stream().map(FoundCases::row).toList(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Row row(Lists.CaseRow row) {
    Optional<Lists.Found> entry = row.found().filter(found -> found.place() > 0);
    return new Row(
        row.reference(),
        row.received(),
        Optional.of(row.initials()).filter(initials -> !initials.isEmpty()),
        entry.map(Lists.Found::place),
        entry.map(Lists.Found::title),
        row.found().map(Lists.Found::source));
  }
}
