package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.casework.search.SearchResults;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Badge;
import org.candour.web.shared.FormPager;
import org.candour.web.shared.Link;
import org.candour.web.shared.Pager;

/**
 * The list of cases as its page shows it.
 *
 * @param searchPager pages by form when there is a text, which must stay out of URLs
 * @param sheetLabel says whether the spreadsheet has every page
 * @param sheet where the same is had as a spreadsheet
 * @param runs whether whoever looks is of the business unit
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
   * @param initials of whom it is about; empty while no name is known
   * @param found where the words stand that were looked for; empty where it was not by them
   * @param foundAt the address of that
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
    String base = Addresses.of("p", caller.who().partnership().value());
    Lists.Page<Lists.CaseRow> page = results.cases();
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
        base + "/spreadsheets/cases?" + asked(page.rows(), text),
        onlyThisPage ? "Download this page as a spreadsheet" : "Download as a spreadsheet",
        caller.runs());
  }

  private static Link link(SearchResults.MeetingMatch match, String base) {
    return new Link(
        (match.inMinutes() ? "Minutes of the " : "Files of the ") + match.title(),
        base
            + Addresses.of(
                "meetings", match.body(), match.meeting(), match.inMinutes() ? "minutes" : "files"),
        false);
  }

  private static String href(Lists.Found found, String base, String reference) {
    String casePage = base + Addresses.of("cases", reference);
    return switch (found.source()) {
      case NAME -> casePage;
      case ENTRY -> casePage + "/history#entry-" + found.place();
      case NOTE -> casePage + "/notes";
      case MINUTES ->
          found
              .meeting()
              .map(row -> base + Addresses.of("meetings", row.body(), row.meeting(), "minutes"))
              .orElse(casePage);
    };
  }

  /** What was found by a name or a word is asked for by its references: a name is in no address. */
  private static String asked(List<Lists.CaseRow> rows, String text) {
    return rows.stream().allMatch(row -> row.found().isEmpty())
        ? "text=" + Addresses.encoded(text)
        : rows.stream()
            .map(row -> "case=" + Addresses.encoded(row.reference()))
            .collect(Collectors.joining("&"));
  }

  /** By what unit it is late is not in this list: its last day stands beside it. */
  private static Badge badge(Instant due, Instant now) {
    Badge badge = Badge.due(due, now);
    return badge.look() == Badge.Look.OVER ? new Badge(badge.look(), "Overdue") : badge;
  }

  private static Row row(Lists.CaseRow row, String base, Instant now) {
    Optional<Instant> due = row.nextDue();
    return new Row(
        row.title(),
        row.title().contains(row.reference()) ? "" : row.reference(),
        base + Addresses.of("cases", row.reference()),
        row.initials(),
        row.found().map(Lists.Found::title).orElse(""),
        row.found().map(found -> href(found, base, row.reference())).orElse(""),
        row.reviewType(),
        row.stands(),
        row.received().words(),
        due.map(d -> badge(d, now)).orElse(new Badge(Badge.Look.REST, "Nothing due")),
        due.map(d -> Civil.words(Badge.lastDay(d))).orElse(""));
  }
}
