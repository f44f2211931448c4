package org.candour.application.reporting.summary;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** How many actions have been dropped since a day, for no reader. */
public record DroppedActions(List<Count> counts) {
  public DroppedActions {
    counts = List.copyOf(counts);
  }

  /**
   * The dropped actions of one agency in one review.
   *
   * @param caseId empty for an imported review that no case continues
   */
  public record Count(String caseId, String agency, long number) {}

  /** Reads every record that has one, so keep the result. */
  public static DroppedActions since(LocalDate first, SummaryProjector records, LocalDate today) {
    Stream<Count> live =
        records
            .current(
                records
                    .tx()
                    .repository(SummaryRepository.class)
                    .droppingSince(records.partnership(), first, Integer.MAX_VALUE),
                summary -> true)
            .values()
            .stream()
            .flatMap(summary -> summary.reviews().stream())
            .flatMap(review -> count(review.subject(), review, first));
    PastReviewSummariser past = new PastReviewSummariser(records.data());
    Stream<Count> imported =
        records
            .tx()
            .repository(HistoryRepository.class)
            .withLateActions(records.partnership(), today, true)
            .stream()
            .flatMap(
                review ->
                    count(
                        review.continuedIn().map(LiveCase::id).orElse(""),
                        past.summarise(ReviewSummaryQuery.withoutTrackedItems(review)),
                        first));
    return new DroppedActions(Stream.concat(live, imported).toList());
  }

  /** Counts those of one review. */
  public static Stream<Count> count(String caseId, ReviewSummary review, LocalDate first) {
    return review.actions().stream()
        .filter(action -> action.dropped().filter(day -> !day.isBefore(first)).isPresent())
        .collect(Collectors.groupingBy(ActionSummary::agency, Collectors.counting()))
        .entrySet()
        .stream()
        .map(each -> new Count(caseId, each.getKey(), each.getValue()));
  }

  /** Returns the totals by agency id, without the cases that are hidden from a reader. */
  public Map<String, Long> byAgency(Set<String> hidden) {
    return counts.stream()
        .filter(count -> !hidden.contains(count.caseId()))
        .collect(
            Collectors.groupingBy(
                Count::agency, TreeMap::new, Collectors.summingLong(Count::number)));
  }
}
