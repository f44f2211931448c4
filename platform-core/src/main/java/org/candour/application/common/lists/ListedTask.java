package org.candour.application.common.lists;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.store.progress.UndatedOrder;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;

/**
 * The row of a task for one reader, whatever the task arose from.
 *
 * @param reference the reference of its case; empty if it has none
 * @param about the case's subject, as the reader may know it, or what else the task concerns
 * @param note anything else that tells it apart, such as which of the reader's agencies owes it
 * @param path the page where it is done, below the partnership's
 * @param task empty for the reader's own request or warning that is no part of a case's or group's
 *     work
 */
public record ListedTask(
    Kind kind,
    String name,
    String reference,
    String about,
    String note,
    String path,
    Timing timing,
    Optional<Task> task,
    Details details) {
  /** What a task arose from. */
  public enum Kind {
    /** The policy's procedure, an action or the person's own reminder. */
    WORK(""),
    LOST_WORK(""),
    REFERRAL(""),
    REFERRAL_TO_READ("Read %d referrals"),
    ACCESS_REQUEST("Answer %d requests for access"),
    TEXT_TO_CHECK(""),
    MINUTES_TO_CONFIRM("Confirm the minutes of %d meetings"),
    RETURNED_MINUTES("Change the returned minutes of %d meetings"),
    MEETING_TO_PUBLISH("Confirm and publish %d meetings"),
    MEETING_RECORD("Confirm %d records of meetings"),
    LATE_PAPERS(""),
    WITHHELD_FILES(""),
    RETURN_APPROVAL(""),
    LEARNING(""),
    POLICY(""),
    PEOPLE(""),
    DELIVERY("");

    private final String several;

    Kind(String several) {
      this.several = several;
    }

    /** Names the row that several of this kind share on the home page, if they share one. */
    public Optional<String> sharedName(int count) {
      return count < 2 || several.isEmpty()
          ? Optional.empty()
          : Optional.of(several.formatted(count));
    }

    /** Whether it is sent to one person by name, rather than to the business unit. */
    public boolean isSentByName() {
      return switch (this) {
        case MINUTES_TO_CONFIRM, RETURNED_MINUTES, MEETING_TO_PUBLISH, RETURN_APPROVAL -> true;
        default -> false;
      };
    }

    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * When a task arose and when it is due.
   *
   * @param dueBefore the first instant that counts as late
   * @param overdue false for a target date that has passed
   * @param status replaces the date, where that would mislead
   * @param place where a task in a case sorts, if it has no due date
   */
  public record Timing(
      Optional<Instant> dueBefore,
      boolean overdue,
      Optional<LocalDate> since,
      Optional<String> status,
      Optional<Instant> place) {

    public static final Timing WAITING = undated(false, Optional.empty(), Optional.empty());

    /** The timing of a row that stands for several overdue tasks. */
    public static final Timing OVERDUE = undated(true, Optional.empty(), Optional.empty());

    public static Timing arrived(Instant at) {
      return undated(false, Optional.of(LondonTime.dayOf(at)), Optional.empty());
    }

    public static Timing due(LocalDate day, LocalDate today) {
      return of(Task.Due.endOf(day), LondonTime.startOf(today));
    }

    public static Timing of(Task.Due due, Instant now) {
      return new Timing(
          Optional.of(due.before()),
          due.isOverdue(now),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    public static Timing of(Task task, UndatedOrder order) {
      return task.timing()
          .due()
          .map(due -> of(due, order.now()))
          .orElseGet(
              () -> undated(false, Optional.of(task.timing().since()), Optional.of(order.of(task))))
          .showing(meetingToday(task, order.now()));
    }

    /** On the day of its meeting, a later deadline would suggest that a decision can wait. */
    public static Optional<String> meetingToday(Task task, Instant now) {
      return task.isAtMeetingOn(now) ? Optional.of("Meeting today") : Optional.empty();
    }

    /** Returns a copy that shows a status in place of its date, unless it is overdue. */
    public Timing showing(Optional<String> text) {
      return new Timing(dueBefore, overdue, since, text.filter(any -> !overdue), place);
    }

    private static Timing undated(
        boolean overdue, Optional<LocalDate> since, Optional<Instant> place) {
      return new Timing(Optional.empty(), overdue, since, Optional.empty(), place);
    }
  }

  /** Where a task was read from. */
  public enum Source {
    /** The tasks of a case. */
    CASE,
    /** The time limit of a step, which may be unable to start yet. */
    DEADLINE,
    RECURRING,
    ACTION,
    /** An action of an imported plan that has not become an ordinary action. */
    IMPORTED_ACTION,
    /** A to-do from a case's log, for the business unit only. */
    TO_DO,
    /** A task that the reader set for themselves. */
    REMINDER,
    OTHER
  }

  /**
   * What a list of everyone's work says of a task.
   *
   * @param initials the initials of the case's subject; empty while no name is known
   * @param outside present for recurring work outside any case
   * @param closed the reason its last day is not a working day; empty if it is one
   * @param status how late it is, or what else its date does not convey
   * @param vacancy a warning that no one is appointed to do it
   */
  public record Details(
      Source source,
      String initials,
      String ownerName,
      boolean mine,
      Optional<ListRows.Outside> outside,
      Optional<String> closed,
      Optional<String> status,
      Optional<String> vacancy) {

    public static Details of(Source source, String ownerName, boolean mine) {
      return new Details(
          source,
          "",
          ownerName,
          mine,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
  }

  /** Creates the row of a request or warning. */
  public ListedTask(
      Kind kind,
      String name,
      String reference,
      String about,
      String note,
      String path,
      Timing timing) {
    this(
        kind,
        name,
        reference,
        about,
        note,
        path,
        timing,
        Optional.empty(),
        Details.of(Source.OTHER, "", true));
  }

  /** The same for one that belongs to no case. */
  public ListedTask(Kind kind, String name, String about, String path, Timing timing) {
    this(kind, name, "", about, "", path, timing);
  }

  /** Returns the row of a request that arrived for someone other than the reader. */
  public ListedTask givenTo(TaskOwner owner) {
    Task.Timing arrived =
        new Task.Timing(timing.since().orElseThrow(), Optional.empty(), Optional.empty());
    return new ListedTask(
        kind,
        name,
        reference,
        about,
        note,
        path,
        timing,
        Optional.of(Task.duty("", kind.code(), name, owner, arrived)),
        Details.of(details.source(), owner.label(), false));
  }

  public boolean isFrom(Source source) {
    return details.source() == source;
  }

  /** Names its case by reference or, for recurring work, its group. */
  public String title() {
    return reference.isEmpty() ? about : "Case " + reference;
  }

  /** Returns the first instant that counts as late, for a row of a list of dated work. */
  public Instant dueBefore() {
    return timing.dueBefore().orElseThrow();
  }

  public boolean overdue() {
    return timing.overdue();
  }

  public boolean isOverdueNational() {
    return overdue() && task.filter(Task::isNational).isPresent();
  }

  /** Returns the id of the rule that sets its date; empty if none does. */
  public String rule() {
    return task.flatMap(owed -> owed.timing().due())
        .filter(due -> !due.isSetByUnit())
        .map(Task.Due::rule)
        .orElse("");
  }

  public Optional<Task.Need> need() {
    return task.flatMap(owed -> owed.timing().need());
  }

  /** A request or warning that has no due date counts as due now. */
  public Instant sortsAt(Instant now) {
    return timing.dueBefore().or(timing::place).orElse(kind == Kind.WORK ? UndatedOrder.LAST : now);
  }

  /**
   * Orders what is overdue first, then what holds up other work or is due within a week. The rest
   * is left as it is.
   */
  public static Comparator<ListedTask> mostPressing(Instant now) {
    return Comparator.comparing((ListedTask row) -> !row.overdue())
        .thenComparing(row -> row.isPressing(now) ? row.sortsAt(now) : Instant.MAX);
  }

  private boolean isPressing(Instant now) {
    Instant at = sortsAt(now);
    boolean holdsUpWork = need().filter(need -> need.tasks() > 0).isPresent();
    return at.isBefore(now.plus(Task.SOON)) && (holdsUpWork || !at.isBefore(now));
  }
}
