package org.candour.pathway;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.rule.Rule;
import org.candour.rule.Saying;
import org.candour.rule.Sentence;

/**
 * When users are reminded of a task, and who else is notified once it is overdue.
 *
 * @param rule the governing rule; empty if the policy sets none
 */
public record ReminderLadder(Optional<Rule> rule, List<Reminder> reminders) {
  private static final int USUAL_BEFORE = 2;
  private static final int USUAL_AFTER = 1;

  public ReminderLadder {
    reminders = List.copyOf(reminders);
  }

  /**
   * Returns the default schedule: two working days before the deadline and one working day after.
   */
  public static ReminderLadder usual() {
    return new ReminderLadder(
        Optional.empty(), List.of(Reminder.before(USUAL_BEFORE), Reminder.after(USUAL_AFTER)));
  }

  /**
   * One reminder.
   *
   * @param days the number of working days before or after the deadline
   * @param overdue whether it is sent after the deadline
   * @param tells who else is notified
   * @param ofThatAgency whether to notify only those in the agency that owes the task
   */
  public record Reminder(int days, boolean overdue, List<Owner> tells, boolean ofThatAgency) {
    public Reminder {
      tells = List.copyOf(tells);
    }

    public static Reminder before(int days) {
      return new Reminder(days, false, List.of(), false);
    }

    public static Reminder after(int days) {
      return new Reminder(days, true, List.of(), false);
    }

    /** Returns whether its timing matches the default schedule. */
    public boolean isUsual() {
      return days == (overdue ? USUAL_AFTER : USUAL_BEFORE);
    }

    private Saying saying() {
      String when =
          days
              + (days == 1 ? " working day " : " working days ")
              + (overdue ? "after the last day" : "before the last day");
      if (tells.isEmpty()) {
        return Saying.of(when);
      }
      String who = Sentence.and(tells.stream().map(Owner::said).toList());
      return Saying.of(
          when
              + "; then "
              + who
              + (ofThatAgency ? ", as far as they are of the agency that owes it," : "")
              + (tells.size() == 1 ? " is told too" : " are told too"));
    }
  }

  /**
   * Returns the reminder due with this many working days left. The final reminder is sent late if
   * missed; earlier ones are sent only on their own day, because a user asked after it already
   * knows.
   */
  public Optional<Reminder> before(int left) {
    Optional<Reminder> last = before().min(Comparator.comparing(Reminder::days));
    return last.filter(one -> left <= one.days())
        .or(() -> before().filter(one -> one.days() == left).findFirst());
  }

  private Stream<Reminder> before() {
    return reminders.stream().filter(one -> !one.overdue());
  }

  /** Returns the latest reminder due this many working days after the deadline. */
  public Optional<Reminder> after(int since) {
    return reminders.stream()
        .filter(one -> one.overdue() && one.days() <= since)
        .max(Comparator.comparing(Reminder::days));
  }

  /** Returns the largest offset before the deadline, in working days; 0 if there is none. */
  public int longestBefore() {
    return longest(false);
  }

  /** Returns the largest offset after the deadline, in working days; 0 if there is none. */
  public int longestAfter() {
    return longest(true);
  }

  private int longest(boolean overdue) {
    return reminders.stream()
        .filter(one -> one.overdue() == overdue)
        .mapToInt(Reminder::days)
        .max()
        .orElse(0);
  }

  /** Returns whether any reminder notifies people other than the task's owner. */
  public boolean tellsOthers() {
    return reminders.stream().anyMatch(one -> !one.tells().isEmpty());
  }

  /** Describes each reminder, in policy order. */
  public List<Saying> sayings() {
    return reminders.stream().map(Reminder::saying).toList();
  }
}
