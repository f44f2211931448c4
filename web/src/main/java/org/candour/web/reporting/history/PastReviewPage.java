package org.candour.web.reporting.history;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.common.Link;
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
    String removal,
    List<Link> next,
    boolean due) {

  /** A labelled value. */
  public record Detail(String label, String value) {}

  /**
   * A finding, recommendation or action.
   *
   * @param tag its status, or that it is good practice; may be empty
   * @param facts its owner, dates, effect and themes
   * @param trackedAt the URL of what it has become; may be empty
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
      List<Item> actions,
      String trackedAt) {}

  static PastReviewPage of(Caller caller, PastReviewView view) {
    PastReview review = view.review();
    return new PastReviewPage(
        view.summary().typeName(),
        review.label() + (review.title().isEmpty() ? "" : ": " + review.title()),
        "Imported on "
            + LondonTime.format(review.imported())
            + (review.isDisposedOf() ? "" : " from " + review.source())
            + ".",
        details(view),
        items(caller, view, review.items(PastItem.Kind.FINDING)),
        items(caller, view, review.items(PastItem.Kind.RECOMMENDATION)),
        items(caller, view, review.actionsFor("")),
        caller.canManageHistory()
            ? HistoryListPage.url(caller) + Urls.of(review.id(), "removal")
            : "",
        nextSteps(
            caller,
            review,
            review.isUnderWay()
                || (review.countsAsReview()
                    && review.dates().ended().or(review.dates()::published).isEmpty())),
        view.isDueForDisposal());
  }

  /** Returns the links to where a review's work goes on, or can be made to. */
  static List<Link> nextSteps(Caller caller, PastReview review, boolean mayBeUnfinished) {
    List<Link> links = new ArrayList<>();
    review
        .continuedIn()
        .ifPresent(
            live ->
                links.add(
                    Link.to(
                        "Open case " + live.reference(),
                        base(caller) + Urls.of("cases", live.reference()))));
    if (HistoryService.canImport(caller) && mayBeUnfinished && !review.isDisposedOf()) {
      String type =
          caller.framework().reviews().containsKey(review.type()) ? Urls.of(review.type()) : "";
      links.add(
          Link.to(
              "Continue as a case", base(caller) + "/under-way" + type + "?from=" + review.id()));
    }
    if (HistoryService.canImport(caller) && !review.openActions().isEmpty()) {
      links.add(
          Link.to(
              "Give open actions to their owners",
              OpenActionsPage.url(caller, List.of(review.id()))));
    }
    return links;
  }

  private static String base(Caller caller) {
    return Urls.inPartnership(caller);
  }

  private static List<Detail> details(PastReviewView view) {
    PastReview review = view.review();
    if (review.state() == PastReview.State.PLAN_ONLY) {
      return List.of();
    }
    PastReview.Dates dates = review.dates();
    String outcome =
        view.summary().decision().map(ReviewSummary.Decision::label).orElse("Not recorded");
    String disposal = view.isDueForDisposal() ? ". It is due for disposal" : "";
    List<Detail> details =
        List.of(
            new Detail("Referred", LondonTime.format(dates.received())),
            new Detail("Status", review.isUnderWay() ? "Under way" : ""),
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

  private static List<Item> items(Caller caller, PastReviewView view, List<PastItem> items) {
    return view.review().isDisposedOf()
        ? List.of()
        : items.stream().map(item -> item(caller, view, item)).toList();
  }

  private static Item item(Caller caller, PastReviewView view, PastItem item) {
    PastItem.Progress progress = item.progress();
    boolean action = item.kind() == PastItem.Kind.ACTION;
    String status = item.tracked().isPresent() ? "Kept under Actions" : progress.status().label();
    String practice = item.goodPractice() ? "Good practice" : "";
    return new Item(
        item.id(),
        item.number(),
        item.text(),
        action ? status : practice,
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
        items(caller, view, view.review().actionsFor(item.id())),
        item.tracked()
            .filter(tracked -> action)
            .map(
                tracked ->
                    base(caller)
                        + Urls.of("cases", tracked.in().reference(), "actions")
                        + (tracked.action().startsWith(ProposalEvent.ID_PREFIX)
                            ? ""
                            : Urls.of(tracked.action().replace("action-", ""))))
            .orElse(""));
  }

  private static String labelled(String label, String value) {
    return value.isEmpty() ? "" : label + value;
  }

  private static String day(Optional<LocalDate> day) {
    return day.map(LondonTime::format).orElse("");
  }
}
