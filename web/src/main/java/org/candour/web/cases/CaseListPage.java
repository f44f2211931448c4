package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.work.search.SearchResults;
import org.candour.application.work.worklist.CaseListFilter;
import org.candour.application.work.worklist.CaseOrder;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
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
 * @param canManageCases whether to link to subject access and retention
 */
public record CaseListPage(
    String base,
    String text,
    CaseListFilters filters,
    List<Row> rows,
    Pager pager,
    FormPager searchPager,
    List<Link> meetings,
    String meetingsShown,
    List<Link> referrals,
    String referralsShown,
    List<String> notSearched,
    String sheet,
    String sheetLabel,
    boolean canManageCases) {
  /**
   * One case.
   *
   * @param title the subject's name for the business unit, otherwise the reference and initials
   * @param reference the reference, if the title does not give it
   * @param reviews the type, stage and outcome of each review that the user may see
   * @param found the entry in which the search text matched; empty if the match was not on entry
   *     text
   * @param foundAt the URL of that entry
   * @param day the due date, once it has passed; otherwise empty
   */
  public record Row(
      String title,
      String reference,
      String href,
      String found,
      String foundAt,
      List<Review> reviews,
      String received,
      DueLabel due,
      String day) {}

  /** One review of a case. The outcome is empty if there is none to show. */
  public record Review(String type, String stage, String outcome) {}

  static CaseListPage of(
      SearchResults results,
      Caller caller,
      String text,
      CaseListFilter filter,
      CaseOrder order,
      Instant now) {
    String base = Urls.inPartnership(caller);
    ListRows.Page<ListRows.CaseRow> page = results.cases();
    boolean onlyThisPage = !results.notSearched().isEmpty() && page.pages() > 1;
    return new CaseListPage(
        base,
        text,
        CaseListFilters.of(caller, filter, order),
        page.rows().stream().map(r -> row(r, base, caller.canSeeNamesInLists(), now)).toList(),
        Pager.of(page, base + "/cases?" + CaseListFilters.query(filter, order) + "page="),
        FormPager.of(results.longerList()),
        results.meetings().rows().stream().map(meeting -> link(meeting, base)).toList(),
        FormPager.of(results.meetings()).shown(),
        results.referrals().rows().stream().map(referral -> link(referral, base)).toList(),
        FormPager.of(results.referrals()).shown(),
        results.notSearched(),
        base + "/spreadsheets/cases?" + spreadsheetQuery(page.rows(), text, filter),
        onlyThisPage ? "Download this page as a spreadsheet" : "Download as a spreadsheet",
        caller.canManageCases());
  }

  private static Link link(SearchResults.MeetingMatch match, String base) {
    return new Link(
        (match.inMinutes() ? "Minutes of the " : "Files of the ") + match.title(),
        base
            + Urls.of(
                "meetings", match.body(), match.meeting(), match.inMinutes() ? "minutes" : "files"),
        false);
  }

  private static Link link(SearchResults.ReferralMatch match, String base) {
    return new Link(
        match.reference()
            + ", received "
            + LondonTime.format(LondonTime.dayOf(match.received()))
            + (match.declined() ? " (declined)" : " (waiting)"),
        base + Urls.of("referrals", match.reference()),
        false);
  }

  private static String href(ListRows.Found found, String base, String reference) {
    String casePage = base + Urls.of("cases", reference);
    return switch (found.source()) {
      case NAME -> casePage;
      case ENTRY -> HistoryItem.url(casePage, found.sequence());
      case NOTE -> casePage + "/log";
      case MINUTES ->
          found
              .meeting()
              .map(row -> base + Urls.of("meetings", row.body(), row.meeting(), "minutes"))
              .orElse(casePage);
    };
  }

  /**
   * Builds the spreadsheet query. The results of a search are requested by reference, so that no
   * name appears in a URL.
   */
  private static String spreadsheetQuery(
      List<ListRows.CaseRow> rows, String text, CaseListFilter filter) {
    return rows.stream().allMatch(row -> row.found().isEmpty())
        ? CaseListFilters.query(filter) + "text=" + Urls.encode(text)
        : rows.stream()
            .map(row -> "case=" + Urls.encode(row.reference()))
            .collect(Collectors.joining("&"));
  }

  /** Falls back to the case's status for a reader who may see no review's progress. */
  private static List<Review> reviews(ListRows.CaseRow row) {
    if (row.reviews().isEmpty() || row.wasClosedEarly()) {
      return List.of(
          new Review(
              row.reviewName(), row.status().equals("open") ? "Live" : row.statusLabel(), ""));
    }
    return row.reviews().stream()
        .map(
            review ->
                new Review(
                    review.progress().nameOr(review.typeName()),
                    review
                        .progress()
                        .delay()
                        .map(Delay::statusText)
                        .orElse(review.progress().stageLabel()),
                    review.progress().outcomeName()))
        .toList();
  }

  private static Row row(ListRows.CaseRow row, String base, boolean showsNames, Instant now) {
    boolean named = showsNames && !row.subject().isEmpty();
    String initials = row.subject().isEmpty() ? "" : " (" + row.subject() + ")";
    Optional<Instant> due = row.listedDue();
    // A date that has passed without being overdue was only a target.
    DueLabel label =
        due.map(before -> DueLabel.of(before, row.overdueFrom().isEmpty(), Optional.empty(), now))
            .orElse(DueLabel.NOTHING_DUE);
    return new Row(
        named ? row.subject() : row.title() + initials,
        named ? row.reference() : "",
        base + Urls.of("cases", row.reference()),
        row.found().map(ListRows.Found::title).orElse(""),
        row.found().map(found -> href(found, base, row.reference())).orElse(""),
        reviews(row),
        CaseDates.brief(row.received().day()),
        label,
        due.filter(before -> DueDates.hasPassed(before, now))
            .map(d -> CaseDates.brief(LondonTime.lastDay(d), LondonTime.dayOf(now)))
            .orElse(""));
  }
}
