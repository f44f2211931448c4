package org.candour.domain.pathway;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * When users are reminded of a task, and who else is notified once it is overdue.
 *
 * @param rule the governing rule; empty if the policy sets none
 */
public record ReminderSchedule(Optional<Rule> rule, List<Reminder> reminders) {
  private static final int DEFAULT_DAYS_BEFORE = 2;
  private static final int DEFAULT_DAYS_AFTER = 1;

  public ReminderSchedule {
    reminders = List.copyOf(reminders);
  }

  /**
   * Returns the default schedule: two working days before the deadline and one working day after.
   */
  public static ReminderSchedule defaults() {
    return new ReminderSchedule(
        Optional.empty(),
        List.of(Reminder.before(DEFAULT_DAYS_BEFORE), Reminder.after(DEFAULT_DAYS_AFTER)));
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
    public boolean isDefault() {
      return days == (overdue ? DEFAULT_DAYS_AFTER : DEFAULT_DAYS_BEFORE);
    }

    private RuleDescription describe() {
      String when =
          Plural.count(days, "working day")
              + " "
              + (overdue ? "after the due date" : "before the due date");
      if (tells.isEmpty()) {
        return RuleDescription.of(when);
      }
      String recipients = Sentence.and(tells.stream().map(Owner::displayText).toList());
      return RuleDescription.of(
          when
              + "; then "
              + recipients
              + (ofThatAgency ? ", if they belong to the agency responsible," : "")
              + Plural.choose(tells.size(), " is also notified", " are also notified"));
    }
  }

  /**
   * Returns the reminder due with this many working days left. The final reminder is sent late if
   * missed; earlier ones are sent only on their own day, because a user asked after it already
   * knows.
   */
  public Optional<Reminder> before(int left) {
    Optional<Reminder> last = before().min(Comparator.comparing(Reminder::days));
    return last.filter(reminder -> left <= reminder.days())
        .or(() -> before().filter(reminder -> reminder.days() == left).findFirst());
  }

  private Stream<Reminder> before() {
    return reminders.stream().filter(reminder -> !reminder.overdue());
  }

  /** Returns the latest reminder due this many working days after the deadline. */
  public Optional<Reminder> after(int since) {
    return reminders.stream()
        .filter(reminder -> reminder.overdue() && reminder.days() <= since)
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
        .filter(reminder -> reminder.overdue() == overdue)
        .mapToInt(Reminder::days)
        .max()
        .orElse(0);
  }

  /** Describes each reminder, in policy order. */
  public List<RuleDescription> descriptions() {
    return reminders.stream().map(Reminder::describe).toList();
  }
}
