package org.candour.web.reporting.history;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;

/** View model of the imported actions that are still open, earliest due first. */
public record OpenActionsPage(List<Row> rows) {

  /** One action. */
  public record Row(
      String href, String text, String review, String owner, String due, String status) {}

  public static OpenActionsPage of(Caller caller, List<PastReview> reviews, LocalDate today) {
    return new OpenActionsPage(
        reviews.stream()
            .flatMap(
                review -> review.openActions().stream().map(action -> Map.entry(review, action)))
            .sorted(
                Comparator.comparing(
                    entry -> entry.getValue().progress().due().orElse(LocalDate.MAX)))
            .map(entry -> row(caller, entry.getKey(), entry.getValue(), today))
            .toList());
  }

  private static Row row(Caller caller, PastReview review, PastItem action, LocalDate today) {
    PastItem.Progress progress = action.progress();
    return new Row(
        HistoryListPage.url(caller) + Urls.of(review.id()) + "#item-" + action.id(),
        action.text(),
        review.reference(),
        progress.agency().isEmpty()
            ? "Not one agency"
            : caller.framework().register().agencyName(progress.agency()),
        progress.due().map(LondonTime::format).orElse("No date"),
        progress.due().filter(today::isAfter).isPresent() ? "Overdue" : progress.status().label());
  }
}
