package org.candour.application.reporting.late;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.domain.rule.Sentence;

/** How much work is behind, and the sentences that say so on every page and paper. */
public record LateCounts(Map<Key, Long> counts) {

  public LateCounts {
    counts = Map.copyOf(counts);
  }

  public record Key(LateItem.Kind kind, LateItem.Standing standing) {}

  public static LateCounts of(List<LateItem> items) {
    return new LateCounts(
        items.stream()
            .collect(
                Collectors.groupingBy(
                    item -> new Key(item.kind(), item.standing()), Collectors.counting())));
  }

  /** Adds up the counts of several partnerships. */
  public static LateCounts sum(List<LateCounts> all) {
    return new LateCounts(
        all.stream()
            .flatMap(each -> each.counts.entrySet().stream())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum)));
  }

  public long count(LateItem.Kind kind, LateItem.Standing standing) {
    return counts.getOrDefault(new Key(kind, standing), 0L)
        + (standing == LateItem.Standing.OVERDUE
            ? count(kind, LateItem.Standing.AWAITING_SIGN_OFF)
            : 0);
  }

  public long count(LateItem.Standing standing) {
    return Arrays.stream(LateItem.Kind.values()).mapToLong(kind -> count(kind, standing)).sum();
  }

  /** Such as "2 reviews and 3 actions are overdue", without a full stop. */
  public String headline() {
    return count(LateItem.Standing.OVERDUE) == 0
        ? "Nothing is overdue"
        : clause(LateItem.Standing.OVERDUE);
  }

  /** Such as "1 more review is delayed, and 1 action has been dropped." It may be empty. */
  public String remainder() {
    List<String> clauses =
        Arrays.stream(LateItem.Standing.values())
            .filter(standing -> standing != LateItem.Standing.OVERDUE && count(standing) > 0)
            .map(this::clause)
            .toList();
    int last = clauses.size() - 1;
    String text =
        last < 1
            ? String.join("", clauses)
            : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last);
    return Sentence.withFullStop(Sentence.capitalise(text));
  }

  private String clause(LateItem.Standing standing) {
    return Sentence.and(
            Arrays.stream(LateItem.Kind.values())
                .filter(kind -> count(kind, standing) > 0)
                .map(kind -> amount(kind, standing))
                .toList())
        + " "
        + standing.verb(count(standing));
  }

  private String amount(LateItem.Kind kind, LateItem.Standing standing) {
    long number = count(kind, standing);
    if (standing == LateItem.Standing.AWAITING_SIGN_OFF) {
      return number + " overdue " + kind.noun(number);
    }
    boolean further =
        standing != LateItem.Standing.OVERDUE
            && standing != LateItem.Standing.DROPPED
            && count(kind, LateItem.Standing.OVERDUE) > 0;
    return number + (further ? " more " : " ") + kind.noun(number);
  }
}
