package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.request.Caller;
import org.candour.application.request.ListRows;
import org.candour.application.search.SearchResults;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Badge;
import org.candour.web.common.FormPager;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model of the case list.
 *
 * @param searchPager pages by form when there is a text, which must stay out of URLs
 * @param sheetLabel says whether the spreadsheet has every page
 * @param sheet the URL of the spreadsheet download
 * @param runs whether the user is in the business unit
 */
public record CaseListPage(
    String base,
    String text,
    List<Row> rows,
    Pager pager,
    FormPager searchPager,
    List<Link> meetings,
    String meetingsShown,
    List<String> notSearched,
    String sheet,
    String sheetLabel,
    boolean runs) {
  /**
   * One case.
   *
   * @param initials the subject's initials; empty until a name is known
   * @param found the entry in which the search text matched; empty if the match was not on entry
   *     text
   * @param foundAt the URL of that entry
   */
  public record Row(
      String title,
      String reference,
      String href,
      String initials,
      String found,
      String foundAt,
      String type,
      String status,
      String received,
      Badge badge,
      String day) {}

  static CaseListPage of(SearchResults results, Caller caller, String text, Instant now) {
    String base = Urls.of("p", caller.who().partnership().value());
    ListRows.Page<ListRows.CaseRow> page = results.cases();
    boolean onlyThisPage = !results.notSearched().isEmpty() && page.pages() > 1;
    return new CaseListPage(
        base,
        text,
        page.rows().stream().map(r -> row(r, base, now)).toList(),
        Pager.of(page, base + "/cases?page="),
        FormPager.of(results.longerList()),
        results.meetings().rows().stream().map(meeting -> link(meeting, base)).toList(),
        FormPager.of(results.meetings()).shown(),
        results.notSearched(),
        base + "/spreadsheets/cases?" + spreadsheetQuery(page.rows(), text),
        onlyThisPage ? "Download this page as a spreadsheet" : "Download as a spreadsheet",
        caller.runs());
  }

  private static Link link(SearchResults.MeetingMatch match, String base) {
    return new Link(
        (match.inMinutes() ? "Minutes of the " : "Files of the ") + match.title(),
        base
            + Urls.of(
                "meetings", match.body(), match.meeting(), match.inMinutes() ? "minutes" : "files"),
        false);
  }

  private static String href(ListRows.Found found, String base, String reference) {
    String casePage = base + Urls.of("cases", reference);
    return switch (found.source()) {
      case NAME -> casePage;
      case ENTRY -> casePage + "/history#entry-" + found.place();
      case NOTE -> casePage + "/notes";
      case MINUTES ->
          found
              .meeting()
              .map(row -> base + Urls.of("meetings", row.body(), row.meeting(), "minutes"))
              .orElse(casePage);
    };
  }

  /**
   * Builds the spreadsheet query. Results of a name or text search are requested by reference, so
   * that no name appears in a URL.
   */
  private static String spreadsheetQuery(List<ListRows.CaseRow> rows, String text) {
    return rows.stream().allMatch(row -> row.found().isEmpty())
        ? "text=" + Urls.encode(text)
        : rows.stream()
            .map(row -> "case=" + Urls.encode(row.reference()))
            .collect(Collectors.joining("&"));
  }

  /**
   * Shows just "Overdue" for a late case: the list does not have the deadline's unit, and shows the
   * last day alongside.
   */
  private static Badge badge(Instant due, Instant now) {
    Badge badge = Badge.due(due, now);
    return badge.look() == Badge.Look.OVER ? new Badge(badge.look(), "Overdue") : badge;
  }

  private static Row row(ListRows.CaseRow row, String base, Instant now) {
    Optional<Instant> due = row.nextDue();
    return new Row(
        row.title(),
        row.title().contains(row.reference()) ? "" : row.reference(),
        base + Urls.of("cases", row.reference()),
        row.initials(),
        row.found().map(ListRows.Found::title).orElse(""),
        row.found().map(found -> href(found, base, row.reference())).orElse(""),
        row.reviewType(),
        row.statusLabel(),
        row.received().words(),
        due.map(d -> badge(d, now)).orElse(new Badge(Badge.Look.REST, "Nothing due")),
        due.map(d -> LondonTime.format(Badge.lastDay(d))).orElse(""));
  }
}
