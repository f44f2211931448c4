package org.candour.web.reporting.history;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.cases.copies.Copy;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Urls;
import org.candour.web.records.erasure.ImpactSummary;

/**
 * View model of the form that removes history.
 *
 * @param item the id of the one item to remove; empty otherwise
 * @param all whether everything is removed, which is confirmed by the number of reviews
 * @param due whether it is a whole review that is due for disposal
 */
public record RemovalPage(
    String title,
    String description,
    String action,
    String back,
    String item,
    boolean all,
    ImpactSummary impact,
    boolean due) {

  /** Returns the form with the choice of keeping the review in the figures, if it is due. */
  RemovalPage dueForDisposal(boolean isDue) {
    return new RemovalPage(
        isDue ? "Dispose of this past review?" : title,
        description,
        action,
        back,
        item,
        all,
        impact,
        isDue);
  }

  /** Returns the answers to whether it stays in the figures. */
  public List<Option> figures() {
    return List.of(
        new Option("yes", "Yes, erase its reference and words, and keep counting it"),
        new Option("no", "No, it should not have been imported"));
  }

  static RemovalPage ofAll(Caller caller, long reviews, List<Copy> copies) {
    String url = HistoryListPage.url(caller);
    String description =
        Plural.groupedCount(reviews, "past review")
            + ", with all findings, recommendations and actions.";
    return new RemovalPage(
        "Remove all imported history?",
        description,
        url + "/removal",
        url,
        "",
        true,
        ImpactSummary.of(copies),
        false);
  }

  private static String openActions(PastReview review) {
    int open = review.openActions().size();
    return open == 0 ? "" : "\nIt has " + Plural.count(open, "open action") + ".";
  }

  static RemovalPage of(
      Caller caller, PastReview review, Optional<PastItem> selected, List<Copy> copies) {
    String url = HistoryListPage.url(caller) + Urls.of(review.id());
    if (selected.isEmpty()) {
      String description =
          review.label()
              + ", with its findings, recommendations and actions."
              + openActions(review);
      return new RemovalPage(
          "Remove this past review?",
          description,
          url + "/removal",
          url,
          "",
          false,
          ImpactSummary.of(copies),
          false);
    }
    PastItem item = selected.get();
    String title = "Remove this " + item.kind().name().toLowerCase(Locale.UK) + "?";
    String remainder = review.actionsFor(item.id()).isEmpty() ? "" : "\nIts actions will stay.";
    return new RemovalPage(
        title,
        item.text() + remainder,
        url + "/removal",
        url,
        item.id(),
        false,
        ImpactSummary.of(copies),
        false);
  }
}
