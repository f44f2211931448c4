package org.candour.application.work.reminders;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.candour.application.common.store.DueItem;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;

/**
 * Determines which reminder is due today. Uses the policy in force or, for a step with its own
 * reminder schedule, the version that its review uses.
 */
record DueReminderCalculator(MailEnqueuer context) {
  /**
   * Reminders missed by more days than this are not sent. The item still appears on its owner's
   * work list.
   */
  private static final int MAX_DAYS_LATE = 7;

  private ReminderSchedule defaultSchedule() {
    return context
        .data()
        .history()
        .on(context.today())
        .map(Framework::reminders)
        .orElseGet(ReminderSchedule::defaults);
  }

  /**
   * Returns the schedules specific to the matching steps, across every version that a case may use.
   */
  private Stream<ReminderSchedule> stepSchedules(Predicate<String> steps) {
    return context.data().history().versions().stream()
        .flatMap(version -> version.pathways().stream())
        .flatMap(type -> type.mails().entrySet().stream())
        .filter(entry -> steps.test(entry.getKey()))
        .flatMap(entry -> entry.getValue().reminders().stream());
  }

  boolean mayHaveOwnSchedule(DueItem item) {
    return stepSchedules(item.row().step()::equals).findAny().isPresent();
  }

  private List<ReminderSchedule> all() {
    return Stream.concat(Stream.of(defaultSchedule()), stepSchedules(step -> true)).toList();
  }

  private int maximum(ToIntFunction<ReminderSchedule> days) {
    return all().stream().mapToInt(days).max().orElse(0);
  }

  /** Returns the first day that is too far ahead for any reminder. */
  LocalDate windowEnd() {
    return context
        .data()
        .calendar()
        .after(context.today(), maximum(ReminderSchedule::longestBefore) + 1);
  }

  /** Returns the earliest deadline that can still get a reminder. */
  LocalDate windowStart() {
    LocalDate day = context.today();
    for (int left = maximum(ReminderSchedule::longestAfter); left > 0; left--) {
      do {
        day = day.minusDays(1);
      } while (!context.data().calendar().isWorkingDay(day));
    }
    return day.minusDays(MAX_DAYS_LATE);
  }

  /**
   * Returns the reminder due for an item. An item due at a specific time today gets none once that
   * time has passed.
   *
   * @param reviewType the type of its review; empty if the projection does not have it
   */
  Optional<Reminder> dueReminder(DueItem item, Optional<String> reviewType) {
    LocalDate last = LondonTime.lastDay(item.row().dueAt());
    return last.equals(context.today()) && DueDates.hasPassed(item.row().dueAt(), context.now())
        ? Optional.empty()
        : dueReminder(of(item, reviewType), last);
  }

  /**
   * Returns the deadline's schedule. Loads the case only if that depends on the version that its
   * review uses, or the projection lacks the review.
   */
  private ReminderSchedule of(DueItem item, Optional<String> reviewType) {
    String step = item.row().step();
    if (!mayHaveOwnSchedule(item)) {
      return defaultSchedule();
    }
    List<ReminderSchedule> possible =
        context.data().history().versions().stream()
            .flatMap(version -> reviewType.flatMap(version::pathway).stream())
            .map(type -> type.mails(step).reminders().orElseGet(this::defaultSchedule))
            .distinct()
            .toList();
    return possible.size() == 1
        ? possible.get(0)
        : context
            .load(item.subject())
            .assessment()
            .review(item.row().review().orElse(ReviewType.OF_CASE))
            .flatMap(review -> review.type().mails(step).reminders())
            .orElseGet(this::defaultSchedule);
  }

  /** Returns the reminder due today for work that has no schedule of its own. */
  Optional<Reminder> defaultReminder(LocalDate last) {
    return dueReminder(defaultSchedule(), last);
  }

  /** Returns the reminder due today for a deadline with the given last day. */
  private Optional<Reminder> dueReminder(ReminderSchedule schedule, LocalDate last) {
    return DueDates.hasPassed(last, context.today())
        ? schedule
            .after(workingDaysBetween(last, context.today()))
            .filter(
                reminder ->
                    !context
                        .data()
                        .calendar()
                        .after(last, reminder.days())
                        .isBefore(context.today().minusDays(MAX_DAYS_LATE)))
        : schedule.before(workingDaysBetween(context.today(), last));
  }

  /** Counts the working days after {@code from}, up to and including {@code to}. */
  private int workingDaysBetween(LocalDate from, LocalDate to) {
    return (int)
        from.plusDays(1)
            .datesUntil(to.plusDays(1))
            .filter(context.data().calendar()::isWorkingDay)
            .count();
  }
}
