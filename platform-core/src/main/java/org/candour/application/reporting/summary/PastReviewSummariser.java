package org.candour.application.reporting.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ExceptionFinder;
import org.candour.engine.summary.ImportedDeadline;
import org.candour.engine.summary.RecommendationSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/** Summarises imported reviews in the same terms as live ones. */
public record PastReviewSummariser(PartnershipData data) {
  /** Earlier bank holidays are not known, so working days cannot be counted. */
  private static final int FIRST_YEAR_MEASURED = 2012;

  public ReviewSummary summarise(PastReview review) {
    PastReview.Dates dates = review.dates();
    Optional<ReviewType> type = data.history().reviewType(review.type(), review.imported());
    List<ActionSummary> actions =
        review.items(PastItem.Kind.ACTION).stream().map(item -> action(review, item)).toList();
    boolean planOnly = review.state() == PastReview.State.PLAN_ONLY;
    ReviewSummary summary =
        new ReviewSummary(
            review.id(),
            review.label(),
            "",
            review.countsAsReview()
                ? ReviewSummary.Kind.IMPORTED
                : ReviewSummary.Kind.IMPORTED_PLAN,
            review.type(),
            planOnly ? "Action plan" : type.map(ReviewType::name).orElse(review.type()),
            type.map(ReviewType::concept).orElse(""),
            planOnly
                ? actions.stream()
                    .map(ActionSummary::agreed)
                    .reduce(dates.received(), PastReviewSummariser::min)
                : dates.received(),
            decision(review, type),
            dates
                .reported()
                .or(dates::decided)
                .filter(
                    met ->
                        !dates.approximate() && dates.received().getYear() >= FIRST_YEAR_MEASURED)
                .flatMap(
                    met ->
                        type.flatMap(
                            known ->
                                FirstLimit.of(
                                    known, dates.received(), Optional.of(met), data.calendar()))),
            dates.signedOff(),
            dates.published(),
            review.isUnderWay() ? Optional.empty() : Optional.of(dates.end()),
            Optional.empty(),
            review.items(PastItem.Kind.RECOMMENDATION).stream()
                .filter(item -> item.tracked().isEmpty())
                .map(
                    item -> new RecommendationSummary(item.id(), dates.learned(), Optional.empty()))
                .toList(),
            actions);
    return summary.withExceptions(ExceptionFinder.ofDates(summary));
  }

  /** Returns the time limits that are running for an imported review. */
  public List<Task> deadlines(ReviewSummary review) {
    return review.isRunning() && review.received().getYear() >= FIRST_YEAR_MEASURED
        ? data.history()
            .reviewType(review.type(), LocalDate.MAX)
            .map(type -> new ImportedDeadline(type, review, data.calendar()).running())
            .orElse(List.of())
        : List.of();
  }

  /** Returns the outcomes that a past review of a type can have. */
  public static List<DecisionOption> outcomes(ReviewType type) {
    return ReviewOutcome.mainDecisions(type).stream()
        .flatMap(decision -> decision.options().stream())
        .filter(option -> !option.goesBack())
        .toList();
  }

  private static Optional<ReviewSummary.Decision> decision(
      PastReview review, Optional<ReviewType> type) {
    Optional<LocalDate> day = review.dates().decided();
    return type.stream()
        .flatMap(known -> outcomes(known).stream())
        .filter(option -> option.id().equals(review.outcome()))
        .findFirst()
        .map(
            option ->
                new ReviewSummary.Decision(
                    option.id(), option.label(), Set.copyOf(option.concepts()), day))
        .or(() -> day.map(known -> new ReviewSummary.Decision("", "Not recorded", Set.of(), day)));
  }

  /** An action that ended without a date counts as ended on its due date, or else when agreed. */
  private static ActionSummary action(PastReview review, PastItem item) {
    PastItem.Progress progress = item.progress();
    LocalDate agreed = min(review.dates().learned(), progress.done().orElse(LocalDate.MAX));
    if (review.state() == PastReview.State.PLAN_ONLY) {
      // The only date of a plan itself is that of its import.
      agreed = min(agreed, progress.due().orElse(agreed));
    }
    ActionSummary last =
        version(item, progress.status(), Optional.empty(), agreed, Optional.empty());
    if (last.isDone() || last.status() == ActionSummary.Status.CLOSED) {
      LocalDate ended = progress.done().or(progress::due).orElse(agreed);
      ActionSummary open =
          version(
              item, ActionSummary.Status.IN_PROGRESS, Optional.empty(), agreed, Optional.empty());
      last =
          version(
              item,
              progress.status(),
              Optional.empty(),
              max(agreed, progress.done().orElse(min(ended, review.imported()))),
              Optional.of(open));
    }
    if (progress.effect().isEmpty()) {
      return last;
    }
    LocalDate checked = max(last.since(), progress.checked().orElse(last.since()));
    return version(
        item,
        progress.status(),
        progress.effect().map(result -> new ActionSummary.Effect(result, checked)),
        checked,
        Optional.of(last));
  }

  private static ActionSummary version(
      PastItem item,
      ActionSummary.Status status,
      Optional<ActionSummary.Effect> effect,
      LocalDate since,
      Optional<ActionSummary> earlier) {
    return new ActionSummary(
        item.id(),
        true,
        Optional.of(item.parent()).filter(parent -> !parent.isEmpty()),
        item.progress().agency(),
        item.progress().due().map(DueDates::of),
        status,
        item.progress().done().filter(day -> status == ActionSummary.Status.REPORTED_DONE),
        effect,
        since,
        earlier);
  }

  private static LocalDate min(LocalDate a, LocalDate b) {
    return a.isBefore(b) ? a : b;
  }

  private static LocalDate max(LocalDate a, LocalDate b) {
    return a.isAfter(b) ? a : b;
  }
}
