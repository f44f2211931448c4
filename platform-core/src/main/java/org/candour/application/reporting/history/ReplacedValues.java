package org.candour.application.reporting.history;

import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;

/** Tells the user each value of an earlier import that a row replaces or clears. */
record ReplacedValues(ImportRow row, HistoryNames names) {
  void note(PastReview old, PastReview now) {
    note("title", old, now, PastReview::title);
    note("type", old, now, review -> type(review).map(ReviewType::name).orElse(review.type()));
    note(
        "outcome",
        old,
        now,
        review ->
            type(review)
                .flatMap(type -> PastReviewParser.option(type, review.outcome()))
                .map(DecisionOption::label)
                .orElse(review.outcome()));
    note("date referred", old, now, review -> LondonTime.format(review.dates().received()));
    note("date decided", old, now, review -> day(review.dates().decided()));
    note("date sent", old, now, review -> day(review.dates().reported()));
    note("date signed off", old, now, review -> day(review.dates().signedOff()));
    note("date published", old, now, review -> day(review.dates().published()));
    note("date closed", old, now, review -> day(review.dates().ended()));
    note("status", old, now, review -> review.isUnderWay() ? "Under way" : "Finished");
    note("themes", old, now, review -> String.join(", ", names.themes(review.themes())));
    note("notes", old, now, PastReview::notes);
  }

  void note(PastItem old, PastItem now) {
    note("wording", old, now, PastItem::text);
    note("number", old, now, PastItem::number);
    note("agency", old, now, item -> names.agency(item.progress().agency()));
    note("status", old, now, item -> item.progress().status().label());
    note("due date", old, now, item -> day(item.progress().due()));
    note("date completed", old, now, item -> day(item.progress().done()));
    note(
        "effect",
        old,
        now,
        item ->
            item.progress().effect().map(ActionPlanEvent.ImpactChecked.Result::label).orElse(""));
    note("date checked", old, now, item -> day(item.progress().checked()));
    note("type", old, now, item -> item.goodPractice() ? "Good practice" : "Something to improve");
    note("themes", old, now, item -> String.join(", ", names.themes(item.themes())));
    note("notes", old, now, PastItem::notes);
  }

  private <T> void note(String label, T old, T now, Function<T, String> value) {
    String before = value.apply(old);
    if (!before.isEmpty() && !before.equals(value.apply(now))) {
      row.note("It replaces the " + label + " " + ImportRow.quote(before) + ".");
    }
  }

  private Optional<ReviewType> type(PastReview review) {
    return names.framework().pathway(review.type());
  }

  private static String day(Optional<LocalDate> day) {
    return day.map(LondonTime::format).orElse("");
  }
}
