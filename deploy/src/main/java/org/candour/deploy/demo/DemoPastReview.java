package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.progress.FirstLimit;

/**
 * One fictional review in the demo's history.
 *
 * @param about whether it is about children or adults, which selects its lessons
 * @param signedOff empty if it ended with its decision
 */
record DemoPastReview(
    String reference,
    ReviewType type,
    String about,
    DecisionOption outcome,
    LocalDate received,
    LocalDate decided,
    Optional<LocalDate> signedOff,
    Optional<LocalDate> published) {
  private static final int DAYS_OF_HISTORY = 3 * 365 + 90;
  private static final int DAYS_SINCE_LATEST = 75;

  LocalDate ended() {
    return published.or(() -> signedOff).orElse(decided);
  }

  /**
   * Invents the reviews of a partnership, oldest first.
   *
   * @param data the whole of {@code history.yaml}
   * @param own the partnership's part of it
   */
  record Generator(
      JsonNode data, JsonNode own, Framework framework, LocalDate today, Random random) {

    List<DemoPastReview> all() {
      List<DemoPastReview> reviews = new ArrayList<>();
      for (JsonNode series : own.path("reviews")) {
        int count = series.path("count").asInt();
        int gap = (DAYS_OF_HISTORY - DAYS_SINCE_LATEST) / count;
        for (int i = 0; i < count; i++) {
          LocalDate received =
              today.minusDays(DAYS_OF_HISTORY - (long) i * gap - random.nextInt(gap));
          reviews.add(review(series, i, workingDay(received, -1)));
        }
      }
      reviews.sort(Comparator.comparing(DemoPastReview::received));
      return reviews;
    }

    private DemoPastReview review(JsonNode series, int index, LocalDate received) {
      ReviewType type =
          Objects.requireNonNull(framework.reviews().get(series.path("type").asText()));
      LocalDate decided = decided(type, received);
      JsonNode outcomes = series.path("outcomes");
      int spread = random.nextInt(28);
      Function<JsonNode, DemoPastReview> with =
          id -> {
            DecisionOption outcome = outcome(type, id.asText());
            Optional<LocalDate> signedOff =
                months(outcome)
                    .map(months -> workingDay(decided.plusMonths(months).plusDays(spread), -1));
            boolean publishes =
                data.path("published")
                    .valueStream()
                    .map(JsonNode::asText)
                    .anyMatch(outcome.concepts()::contains);
            return new DemoPastReview(
                String.format(
                    Locale.ROOT,
                    "%s %d/%02d",
                    series.path("prefix").asText(),
                    received.getYear(),
                    index + 1),
                type,
                series.path("about").asText(),
                outcome,
                received,
                decided,
                signedOff,
                signedOff
                    .filter(day -> publishes)
                    .map(day -> workingDay(day.plusDays(14L + spread / 2), -1)));
          };
      DemoPastReview review = with.apply(outcomes.get(index % outcomes.size()));
      return review.ended().isBefore(today) ? review : with.apply(outcomes.get(0));
    }

    private static DecisionOption outcome(ReviewType type, String id) {
      return PastReviewSummariser.outcomes(type).stream()
          .filter(option -> option.id().equals(id))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException(type.id() + " has no outcome " + id));
    }

    private Optional<Integer> months(DecisionOption outcome) {
      return outcome.concepts().stream()
          .map(data.path("months to sign-off")::path)
          .filter(JsonNode::isNumber)
          .map(months -> months.asInt() + own.at("/record/extra months").asInt())
          .findFirst();
    }

    /**
     * Returns a day shortly before the type's own limit or, as often as the record says, after it.
     */
    private LocalDate decided(ReviewType type, LocalDate received) {
      LocalDate due =
          FirstLimit.of(type, received, Optional.empty(), calendar())
              .map(FirstLimit::due)
              .orElse(received.plusDays(28));
      if (random.nextInt(100) < own.at("/record/late decisions").asInt()) {
        return workingDay(due.plusDays(1L + random.nextInt(14)), 1);
      }
      int early = random.nextInt(1 + (int) ChronoUnit.DAYS.between(received, due) / 3);
      return workingDay(due.minusDays(early), -1);
    }

    private LocalDate workingDay(LocalDate day, int step) {
      return calendar().isWorkingDay(day) ? day : workingDay(day.plusDays(step), step);
    }

    private WorkingCalendar calendar() {
      return BankHolidays.of(framework.bankHolidays());
    }
  }
}
