package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Counts one partnership's reviews, applying the small-number rule.
 *
 * <p>Two overlapping periods could be subtracted to reveal one review, so protected figures are
 * given for the standard period only. Types of review do not overlap, and have no total.
 */
final class FiguresCalculator {

  private final Caller caller;
  private final ReviewSummaries summaries;
  private final String concept;
  private final List<ReviewSummary> rows;
  private final Predicate<ReviewSummary> seen;
  private final boolean exact;
  private final boolean available;

  /** If {@code forPaper}, the figures are for readers who can open none of the reviews. */
  FiguresCalculator(
      Caller caller, ReviewSummaries summaries, String concept, Years years, boolean forPaper) {
    this.caller = caller;
    this.summaries = summaries;
    this.concept = concept;
    this.rows =
        summaries.reviews().stream()
            .filter(row -> row.concept().equals(concept) && years.covers(row.received()))
            .toList();
    this.seen = row -> !forPaper && summaries.canSee(row);
    this.exact = !forPaper && rows.stream().allMatch(seen);
    this.available = exact || years.equals(Years.standard(summaries.day()));
  }

  PartnershipFigures calculate(boolean leavesOut) {
    List<ReviewSummary> decided = rows.stream().filter(row -> row.decision().isPresent()).toList();
    return new PartnershipFigures(
        caller.user().partnership().value(),
        caller.framework().name(),
        exact,
        leavesOut,
        count(decided),
        count(rows.stream().filter(row -> row.decision().isEmpty()).toList()),
        breakdown(
                List.of(
                    decided.stream().filter(ReviewSummary::imported).toList(),
                    decided.stream().filter(row -> !row.imported()).toList()))
            .get(0),
        outcomes(decided),
        timeliness(
            decided.stream().map(row -> Map.entry(row, PartnershipFigures.onTime(row))).toList()),
        limit(),
        elapsed(ReviewSummary::decided),
        elapsed(ReviewSummary::signedOff),
        elapsed(ReviewSummary::published),
        timeliness(
            rows.stream()
                .flatMap(
                    row -> row.actions().stream().map(action -> Map.entry(row, onTime(action))))
                .toList()),
        rows.stream().filter(seen).map(summaries::forDisplay).toList());
  }

  private Optional<Boolean> onTime(ActionSummary action) {
    return action.isOverdue(summaries.day()) ? Optional.of(false) : action.onTime();
  }

  private Map<String, Count> outcomes(List<ReviewSummary> decided) {
    Set<String> categories = new TreeSet<>();
    caller.framework().caseTypes().stream()
        .filter(type -> type.concept().equals(concept))
        .flatMap(type -> PastReviewSummariser.outcomes(type).stream())
        .forEach(option -> categories.add(PartnershipFigures.category(option.concepts())));
    if (available) {
      decided.forEach(row -> categories.add(PartnershipFigures.outcomeOf(row)));
    }
    Map<String, Count> outcomes = new LinkedHashMap<>();
    if (!categories.isEmpty()) {
      List<Count> counts =
          breakdown(
              categories.stream()
                  .map(
                      category ->
                          decided.stream()
                              .filter(row -> PartnershipFigures.outcomeOf(row).equals(category))
                              .toList())
                  .toList());
      categories.forEach(category -> outcomes.put(category, counts.get(outcomes.size())));
    }
    return outcomes;
  }

  private PartnershipFigures.Timeliness timeliness(
      List<Map.Entry<ReviewSummary, Optional<Boolean>>> results) {
    List<Count> counts =
        breakdown(
            Stream.of(Optional.of(true), Optional.of(false), Optional.<Boolean>empty())
                .map(
                    wanted ->
                        results.stream()
                            .filter(result -> result.getValue().equals(wanted))
                            .map(Map.Entry::getKey)
                            .toList())
                .toList());
    return new PartnershipFigures.Timeliness(counts.get(0), counts.get(1), counts.get(2));
  }

  /** Returns the commonest limit, since a single review may have had an extension. */
  private Optional<PartnershipFigures.Limit> limit() {
    return rows.stream()
        .filter(row -> available)
        .flatMap(row -> row.limit().stream())
        .map(
            limit ->
                new PartnershipFigures.Limit(
                    limit.length(),
                    limit
                        .unit()
                        .name()
                        .toLowerCase(Locale.ROOT)
                        .replace('_', ' ')
                        .replaceFirst("s?$", "s")))
        .collect(Collectors.groupingBy(limit -> limit, LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  private PartnershipFigures.Elapsed elapsed(Function<ReviewSummary, Optional<LocalDate>> point) {
    List<ReviewSummary> reached =
        rows.stream().filter(row -> point.apply(row).isPresent()).toList();
    long[] days =
        reached.stream()
            .mapToLong(
                row ->
                    Math.max(
                        0, ChronoUnit.DAYS.between(row.received(), point.apply(row).orElseThrow())))
            .sorted()
            .toArray();
    Count count = count(reached);
    return new PartnershipFigures.Elapsed(
        count,
        count.withheld() || days.length == 0
            ? OptionalLong.empty()
            : OptionalLong.of(days[(days.length - 1) / 2]));
  }

  private Count count(List<ReviewSummary> group) {
    if (!available) {
      return Count.WITHHELD;
    }
    long unseen = group.stream().filter(seen.negate()).count();
    return SmallNumbers.isSmall(unseen) && unseen < group.size()
        ? Count.WITHHELD
        : SmallNumbers.of(exact).count(group.size());
  }

  private List<Count> breakdown(List<List<ReviewSummary>> groups) {
    return available
        ? SmallNumbers.of(exact)
            .table(
                List.of(groups.stream().map(group -> (long) group.size()).toList()),
                List.of(
                    groups.stream()
                        .map(group -> group.stream().filter(seen.negate()).count())
                        .toList()))
            .get(0)
        : Collections.nCopies(groups.size(), Count.WITHHELD);
  }
}
