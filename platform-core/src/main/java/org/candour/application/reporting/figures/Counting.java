package org.candour.application.reporting.figures;

import java.time.Month;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;

/**
 * Applies the small-number rule to groups of rows. Besides a small group, it withholds one whose
 * small remainder the reader could find by subtracting what they already know.
 *
 * @param unopened how many rows of the whole population the reader cannot open
 * @param parts the parts for which the same figures are given elsewhere, such as quarters
 */
public record Counting(
    Viewpoint viewpoint, SmallNumbers disclosure, long unopened, Optional<Partition> parts) {

  /** Divides rows into parts. A row that is in no part needs no protection from subtraction. */
  @FunctionalInterface
  public interface Partition {
    Optional<Object> partOf(CountedRow row);
  }

  public boolean isExact() {
    return disclosure == SmallNumbers.EXACT;
  }

  /**
   * Whether the reader can open all but a few rows, so that any breakdown would single them out.
   */
  public boolean hasFewUnopened() {
    return SmallNumbers.isSmall(unopened);
  }

  public Counting alsoByQuarter(Month yearBegins) {
    return new Counting(
        viewpoint,
        disclosure,
        unopened,
        Optional.of(
            row ->
                Optional.of(ReportPeriod.containing(row.day(), yearBegins, ReportPeriod.QUARTER))));
  }

  /** Counts a group that is not part of a total. */
  public Count count(List<CountedRow> group) {
    Count count = disclosure.count(group.size());
    return isExact() || count.withheld() || !SmallNumbers.isSmall(unknown(group))
        ? count
        : Count.WITHHELD;
  }

  /** Counts groups that add up to a total. */
  public List<Count> breakdown(List<List<CountedRow>> groups) {
    return table(List.of(groups)).get(0);
  }

  /** Counts groups that add up by row and by column. */
  public List<List<Count>> table(List<List<List<CountedRow>>> cells) {
    if (hasFewUnopened()) {
      return cells.stream().map(row -> Collections.nCopies(row.size(), Count.WITHHELD)).toList();
    }
    return disclosure.table(
        cells.stream().map(row -> row.stream().map(cell -> (long) cell.size()).toList()).toList(),
        cells.stream().map(row -> row.stream().map(this::unknown).toList()).toList());
  }

  /** Returns the small part of a group that subtraction would isolate, or else its size. */
  private long unknown(List<CountedRow> group) {
    long closed =
        unopened == 0 ? 0 : group.stream().filter(row -> !viewpoint.canSee(row.review())).count();
    long inSmallParts =
        parts.stream()
            .flatMap(partition -> group.stream().flatMap(row -> partition.partOf(row).stream()))
            .collect(Collectors.groupingBy(part -> part, Collectors.counting()))
            .values()
            .stream()
            .filter(SmallNumbers::isSmall)
            .mapToLong(Long::longValue)
            .sum();
    return LongStream.of(closed, inSmallParts)
        .filter(SmallNumbers::isSmall)
        .findFirst()
        .orElse(group.size());
  }

  /**
   * Says how many people some reviews are about, if any has several subjects. It is empty if the
   * difference from the number of reviews is a small number that the reader may not know.
   *
   * @param which describes the reviews, such as "received"
   */
  public Optional<String> people(List<CountedRow> group, String which) {
    Map<String, Integer> furtherByCase = new HashMap<>();
    group.forEach(row -> furtherByCase.put(row.review().subject(), row.review().furtherSubjects()));
    int further = furtherByCase.values().stream().mapToInt(Integer::intValue).sum();
    long cases = furtherByCase.values().stream().filter(number -> number > 0).count();
    if (further == 0
        || (!isExact()
            && (SmallNumbers.isSmall(cases) || hasFewUnopened() || count(group).withheld()))) {
      return Optional.empty();
    }
    return Optional.of(
        Plural.count(group.size(), "review")
            + " "
            + which
            + (group.size() == 1 ? " is" : " are")
            + " about "
            + (furtherByCase.size() + further)
            + " people.");
  }
}
