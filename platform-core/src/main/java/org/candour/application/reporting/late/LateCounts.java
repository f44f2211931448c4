package org.candour.application.reporting.late;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.tasks.Task;

/** How much work is behind, and the sentences that say so on every page and paper. */
public record LateCounts(Map<Key, Long> counts) {

  public LateCounts {
    counts = Map.copyOf(counts);
  }

  /**
   * What is counted together.
   *
   * @param onlyTask whether it is a review that has this standing through a task, and not through
   *     its own time limit
   * @param sentBack whether it counts as challenged because its decision was sent back
   */
  public record Key(
      LateItem.Kind kind, Task.Standing standing, boolean onlyTask, boolean sentBack) {
    public Key(LateItem.Kind kind, Task.Standing standing, boolean onlyTask) {
      this(kind, standing, onlyTask, false);
    }

    public Key(LateItem.Kind kind, Task.Standing standing) {
      this(kind, standing, false);
    }

    static Key of(LateItem.Kind kind, Task.Standing standing, boolean ownLimit, Task worst) {
      boolean dated = standing == Task.Standing.OVERDUE || standing == Task.Standing.PAST_TARGET;
      return new Key(
          kind,
          standing,
          kind == LateItem.Kind.REVIEW && dated && !ownLimit,
          standing == Task.Standing.CHALLENGED && !worst.namesChallenge());
    }
  }

  public static LateCounts of(List<LateItem> items) {
    return counting(items.stream().map(LateItem::key));
  }

  static LateCounts counting(Stream<Key> keys) {
    return new LateCounts(keys.collect(Collectors.groupingBy(key -> key, Collectors.counting())));
  }

  /** Includes the reviews in which only a task has that standing. */
  public long count(LateItem.Kind kind, Task.Standing standing) {
    return inItself(kind, standing) + throughTask(kind, standing) + sentBack(kind, standing);
  }

  private long sentBack(LateItem.Kind kind, Task.Standing standing) {
    return counts.getOrDefault(new Key(kind, standing, false, true), 0L);
  }

  private long inItself(LateItem.Kind kind, Task.Standing standing) {
    return counts.getOrDefault(new Key(kind, standing), 0L)
        + (standing == Task.Standing.OVERDUE ? count(kind, Task.Standing.AWAITING_SIGN_OFF) : 0);
  }

  private long throughTask(LateItem.Kind kind, Task.Standing standing) {
    return counts.getOrDefault(new Key(kind, standing, true), 0L);
  }

  /** Counts the reviews that are past their own time limit. */
  public long overdueReviews() {
    return inItself(LateItem.Kind.REVIEW, Task.Standing.OVERDUE);
  }

  public long count(Task.Standing standing) {
    return Arrays.stream(LateItem.Kind.values()).mapToLong(kind -> count(kind, standing)).sum();
  }

  /**
   * Such as "2 reviews and 3 actions are overdue" or "1 review has an overdue task", without a full
   * stop.
   */
  public String headline() {
    return count(Task.Standing.OVERDUE) == 0
        ? "Nothing is overdue"
        : join(clauses(Task.Standing.OVERDUE).toList());
  }

  /** Such as "1 more review is delayed, and 1 action has been dropped." It may be empty. */
  public String remainder() {
    List<String> clauses =
        Arrays.stream(Task.Standing.values())
            .filter(standing -> standing != Task.Standing.OVERDUE)
            .flatMap(this::clauses)
            .toList();
    return Sentence.withFullStop(Sentence.capitalise(join(clauses)));
  }

  private static String join(List<String> clauses) {
    int last = clauses.size() - 1;
    return last < 1
        ? String.join("", clauses)
        : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last);
  }

  private Stream<String> clauses(Task.Standing standing) {
    return Stream.concat(
        Stream.concat(ownClause(standing).stream(), taskClause(standing).stream()),
        Arrays.stream(LateItem.Kind.values())
            .flatMap(kind -> sentBackClause(kind, standing).stream()));
  }

  private Optional<String> sentBackClause(LateItem.Kind kind, Task.Standing standing) {
    long number = sentBack(kind, standing);
    return number == 0
        ? Optional.empty()
        : Optional.of(
            number
                + (followsOverdue(kind, standing) ? " more " : " ")
                + kind.noun(number)
                + Plural.choose(number, " has", " have")
                + " been sent back");
  }

  private Optional<String> ownClause(Task.Standing standing) {
    List<LateItem.Kind> kinds =
        Arrays.stream(LateItem.Kind.values()).filter(kind -> inItself(kind, standing) > 0).toList();
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Sentence.and(kinds.stream().map(kind -> amount(kind, standing)).toList())
            + " "
            + standing.verb(kinds.stream().mapToLong(kind -> inItself(kind, standing)).sum()));
  }

  private Optional<String> taskClause(Task.Standing standing) {
    LateItem.Kind review = LateItem.Kind.REVIEW;
    long number = throughTask(review, standing);
    if (number == 0) {
      return Optional.empty();
    }
    String state =
        standing == Task.Standing.OVERDUE
            ? Plural.choose(number, "has an overdue task", "have overdue tasks")
            : Plural.choose(
                number, "has a task past its target date", "have tasks past their target dates");
    boolean further = inItself(review, standing) > 0 || followsOverdue(review, standing);
    return Optional.of(number + (further ? " more " : " ") + review.noun(number) + " " + state);
  }

  private String amount(LateItem.Kind kind, Task.Standing standing) {
    long number = inItself(kind, standing);
    if (standing == Task.Standing.AWAITING_SIGN_OFF) {
      return number + " overdue " + kind.noun(number);
    }
    return number + (followsOverdue(kind, standing) ? " more " : " ") + kind.noun(number);
  }

  private boolean followsOverdue(LateItem.Kind kind, Task.Standing standing) {
    return standing != Task.Standing.OVERDUE
        && standing != Task.Standing.DROPPED
        && count(kind, Task.Standing.OVERDUE) > 0;
  }
}
