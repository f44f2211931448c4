package org.candour.web.reporting.history;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model of the list of past reviews.
 *
 * @param imports the ways to import; none for the scrutineer
 * @param onlyDue whether only those due for disposal are listed
 */
public record HistoryListPage(
    String url, List<Link> imports, boolean onlyDue, long total, List<Row> rows, Pager pager) {
  static final String TITLE = "Imported history";

  /** One past review. */
  public record Row(
      String href,
      String reference,
      String title,
      String type,
      String received,
      String outcome,
      String learning,
      boolean underWay,
      List<Link> next) {
    static Row of(Caller caller, PastReviewView view) {
      PastReview review = view.review();
      String learning =
          Arrays.stream(PastItem.Kind.values())
              .filter(kind -> !review.items(kind).isEmpty())
              .map(
                  kind ->
                      Plural.groupedCount(
                          review.items(kind).size(), kind.name().toLowerCase(Locale.UK)))
              .collect(Collectors.joining(", "));
      return new Row(
          HistoryListPage.url(caller) + Urls.of(review.id()),
          review.label(),
          review.title(),
          view.summary().typeName(),
          review.state() == PastReview.State.PLAN_ONLY
              ? ""
              : LondonTime.format(review.dates().received()),
          view.summary()
              .decision()
              .map(ReviewSummary.Decision::label)
              .orElse(review.countsAsReview() ? "Not recorded" : ""),
          learning.isEmpty() ? "None imported" : learning,
          review.isUnderWay(),
          PastReviewPage.nextSteps(caller, review, review.isUnderWay()));
    }
  }

  /** Returns the URL of the list. */
  public static String url(Caller caller) {
    return Urls.inPartnership(caller, "history");
  }

  /** Returns the layout of a page below the list. */
  static Page subpage(Caller caller, String title) {
    return Page.of(caller, MenuSection.SETTINGS, title)
        .withBreadcrumbs(Link.to(TITLE, url(caller)));
  }

  static HistoryListPage of(Caller caller, ListRows.Page<PastReviewView> page, boolean onlyDue) {
    String url = url(caller);
    return new HistoryListPage(
        url,
        Arrays.stream(HistoryContents.values())
            .filter(contents -> HistoryService.canImport(caller))
            .filter(
                contents ->
                    page.total() > 0
                        || contents == HistoryContents.REVIEWS
                        || contents == HistoryContents.ACTIONS)
            .map(
                contents ->
                    Link.to("Import " + contents.noun(), url + "/import/" + contents.code()))
            .toList(),
        onlyDue,
        page.total(),
        page.rows().stream().map(view -> Row.of(caller, view)).toList(),
        Pager.of(page, url + (onlyDue ? "?disposal=due&page=" : "?page=")));
  }

  public String heading() {
    boolean plans = rows.stream().anyMatch(row -> row.received().isEmpty());
    return Plural.groupedCount(total, "past review")
        + (plans ? (total == 1 ? " or plan" : " and plans") : "")
        + (onlyDue ? " due for disposal" : "");
  }
}
