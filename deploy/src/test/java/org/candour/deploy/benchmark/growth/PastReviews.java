package org.candour.deploy.benchmark.growth;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.learning.Themes;
import org.candour.engine.summary.ActionSummary;

/** Generates imported history: finished rapid reviews, each with findings and completed actions. */
final class PastReviews {
  private static final int NEWEST = 800;
  private static final int YEARS = 15;
  private static final int ACTIONS = 8;
  private static final List<String> OUTCOMES = List.of("lcspr", "cle", "nfa");

  private PastReviews() {}

  /** Spreads the reviews evenly over the fifteen years before the oldest generated case. */
  static void add(Partnership partnership, int count) {
    partnership
        .host()
        .saveHistory(
            partnership.unit().partnership(),
            IntStream.range(0, count)
                .mapToObj(
                    number ->
                        review(
                            partnership,
                            number,
                            partnership.day(-NEWEST - number * YEARS * 365 / count)))
                .toList());
  }

  private static PastReview review(Partnership partnership, int number, LocalDate received) {
    Optional<LocalDate> ended = Optional.of(received.plusMonths(8));
    return new PastReview(
        "9%025d".formatted(number),
        "OLD-" + number,
        "child-rapid-review",
        "",
        OUTCOMES.get(number % OUTCOMES.size()),
        new PastReview.Dates(
            received,
            Optional.of(received.plusDays(15 + number % 10)),
            Optional.empty(),
            Optional.of(received.plusMonths(6)),
            Optional.empty(),
            ended),
        List.of(),
        "",
        "",
        partnership.day(0),
        IntStream.range(0, 2 * ACTIONS)
            .mapToObj(item -> item(partnership.words(), number, item, ended))
            .toList());
  }

  private static PastItem item(Words words, int review, int number, Optional<LocalDate> ended) {
    boolean action = number % 2 == 0;
    return new PastItem(
        "%020d%06d".formatted(review, number),
        action ? PastItem.Kind.ACTION : PastItem.Kind.FINDING,
        String.valueOf(number),
        "",
        words.prose(1),
        List.of(words.any(Themes.DEFAULT.all()).id()),
        false,
        action
            ? new PastItem.Progress(
                "icb",
                ActionSummary.Status.REPORTED_DONE,
                ended,
                ended,
                Optional.empty(),
                Optional.empty())
            : PastItem.Progress.NONE,
        "",
        "");
  }
}
