package org.candour.web.reporting.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.common.Urls;

/**
 * View model of a past review.
 *
 * @param removal the URL for removing it; empty for the scrutineer
 * @param otherActions the actions that answer no recommendation
 */
public record PastReviewPage(
    String type,
    String heading,
    String imported,
    List<Detail> details,
    List<Item> findings,
    List<Item> recommendations,
    List<Item> otherActions,
    String removal) {

  /** A labelled value. */
  public record Detail(String label, String value) {}

  /**
   * A finding, recommendation or action.
   *
   * @param tag its status, or that it is good practice; may be empty
   * @param facts its owner, dates, effect and themes
   */
  public record Item(
      String id,
      String number,
      String text,
      String tag,
      String colour,
      List<String> facts,
      String notes,
      String source,
      List<Item> actions) {}

  static PastReviewPage of(Caller caller, PastReviewView view) {
    PastReview review = view.review();
    return new PastReviewPage(
        view.summary().typeName(),
        review.reference() + (review.title().isEmpty() ? "" : ": " + review.title()),
        "Imported on " + LondonTime.format(review.imported()) + " from " + review.source() + ".",
        details(view),
        items(view, review.items(PastItem.Kind.FINDING)),
        items(view, review.items(PastItem.Kind.RECOMMENDATION)),
        items(view, review.actionsFor("")),
        caller.canManageHistory()
            ? HistoryListPage.url(caller) + Urls.of(review.id(), "removal")
            : "");
  }

  private static List<Detail> details(PastReviewView view) {
    PastReview review = view.review();
    PastReview.Dates dates = review.dates();
    String outcome =
        view.summary().decision().map(ReviewSummary.Decision::label).orElse("Not recorded");
    String disposal = view.isDueForDisposal() ? ". It is due for disposal" : "";
    List<Detail> details =
        List.of(
            new Detail("Referred", LondonTime.format(dates.received())),
            new Detail("Outcome", outcome),
            new Detail("Decided", day(dates.decided())),
            new Detail("Outcome sent", day(dates.reported())),
            new Detail(
                "Time limit", view.summary().limit().map(PastReviewPage::describe).orElse("")),
            new Detail("Signed off", day(dates.signedOff())),
            new Detail("Published", day(dates.published())),
            new Detail("Closed", day(dates.ended())),
            new Detail("Themes", String.join(", ", view.names().themes(review.themes()))),
            new Detail("Notes", review.notes()),
            new Detail("Kept until", day(view.keptUntil()) + disposal));
    return details.stream().filter(detail -> !detail.value().isEmpty()).toList();
  }

  private static String describe(FirstLimit limit) {
    String result = limit.onTime().orElse(false) ? "Met" : "Missed";
    return result + ". Under your current policy it ends on " + LondonTime.format(limit.due());
  }

  private static List<Item> items(PastReviewView view, List<PastItem> items) {
    return items.stream().map(item -> item(view, item)).toList();
  }

  private static Item item(PastReviewView view, PastItem item) {
    PastItem.Progress progress = item.progress();
    boolean action = item.kind() == PastItem.Kind.ACTION;
    String practice = item.goodPractice() ? "Good practice" : "";
    return new Item(
        item.id(),
        item.number(),
        item.text(),
        action ? progress.status().label() : practice,
        !action || progress.status() == ActionSummary.Status.REPORTED_DONE ? "green" : "grey",
        Stream.of(
                view.names().agency(progress.agency()),
                labelled("Due ", day(progress.due())),
                labelled("Done ", day(progress.done())),
                progress
                    .effect()
                    .map(result -> result.label() + labelled(", checked ", day(progress.checked())))
                    .orElse(""),
                labelled("Themes: ", String.join(", ", view.names().themes(item.themes()))))
            .filter(fact -> !fact.isEmpty())
            .toList(),
        item.notes(),
        item.source(),
        items(view, view.review().actionsFor(item.id())));
  }

  private static String labelled(String label, String value) {
    return value.isEmpty() ? "" : label + value;
  }

  private static String day(Optional<LocalDate> day) {
    return day.map(LondonTime::format).orElse("");
  }
}
