package org.candour.web.reporting.history;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of the form that removes history.
 *
 * @param item the id of the one item to remove; empty otherwise
 * @param all whether everything is removed, which is confirmed by the number of reviews
 */
public record RemovalPage(
    String title,
    String what,
    String action,
    String back,
    String item,
    boolean all,
    FormData form,
    String key,
    ErrorSummary errors) {

  static RemovalPage ofAll(Caller caller, long reviews, FormData form, List<FieldError> errors) {
    String url = HistoryListPage.url(caller);
    return new RemovalPage(
        "Remove all imported history?",
        HistoryListPage.count(reviews, "past review")
            + ", with all findings, recommendations and actions.",
        url + "/removal",
        url,
        "",
        true,
        form,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  static RemovalPage of(
      Caller caller,
      PastReview review,
      Optional<PastItem> item,
      FormData form,
      List<FieldError> errors) {
    String url = HistoryListPage.url(caller) + Urls.of(review.id());
    return new RemovalPage(
        "Remove this "
            + item.map(one -> one.kind().name().toLowerCase(Locale.UK)).orElse("past review")
            + "?",
        item.map(
                one ->
                    one.text()
                        + (review.actionsFor(one.id()).isEmpty() ? "" : "\nIts actions will stay."))
            .orElse(review.reference() + ", with its findings, recommendations and actions."),
        url + "/removal",
        url,
        item.map(PastItem::id).orElse(""),
        false,
        form,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
