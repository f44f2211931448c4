package org.candour.casework;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.candour.casework.mail.Telling;
import org.candour.casework.store.DueItem;
import org.candour.framework.Framework;
import org.candour.pathway.ReminderLadder;
import org.candour.pathway.ReminderLadder.Reminder;
import org.candour.pathway.ReviewType;
import org.candour.time.Civil;

/**
 * Determines which reminder is due today. Uses the policy in force or, for a step with its own
 * reminder schedule, the version that its review uses.
 */
record LaddersToday(Telling telling) {
  /**
   * Reminders missed by more days than this are not sent. The item still appears on its owner's
   * work list.
   */
  private static final int LATE = 7;

  private LocalDate today() {
    return Civil.dayOf(telling.now());
  }

  ReminderLadder whole() {
    return telling
        .data()
        .history()
        .on(today())
        .map(Framework::reminders)
        .orElseGet(ReminderLadder::usual);
  }

  /**
   * Returns the schedules specific to the matching steps, across every version that a case may use.
   */
  private Stream<ReminderLadder> own(Predicate<String> steps) {
    return telling.data().history().versions().stream()
        .flatMap(version -> version.pathways().stream())
        .flatMap(type -> type.mails().entrySet().stream())
        .filter(one -> steps.test(one.getKey()))
        .flatMap(one -> one.getValue().reminders().stream());
  }

  private List<ReminderLadder> all() {
    return Stream.concat(Stream.of(whole()), own(step -> true)).toList();
  }

  private int most(ToIntFunction<ReminderLadder> days) {
    return all().stream().mapToInt(days).max().orElse(0);
  }

  boolean tellsOthers() {
    return all().stream().anyMatch(ReminderLadder::tellsOthers);
  }

  /** Returns the first day that is too far ahead for any reminder. */
  LocalDate tooFar() {
    return telling.data().calendar().after(today(), most(ReminderLadder::longestBefore) + 1);
  }

  /** Returns the earliest deadline that can still get a reminder. */
  LocalDate longAgo() {
    LocalDate day = today();
    for (int left = most(ReminderLadder::longestAfter); left > 0; left--) {
      do {
        day = day.minusDays(1);
      } while (!telling.data().calendar().works(day));
    }
    return day.minusDays(LATE);
  }

  /**
   * Returns the reminder due for an item. An item due at a specific time today gets none once that
   * time has passed.
   */
  Optional<Reminder> turn(DueItem item) {
    LocalDate last = Civil.lastDay(item.row().dueAt());
    return last.equals(today()) && !item.row().dueAt().isAfter(telling.now())
        ? Optional.empty()
        : turn(of(item), last);
  }

  /**
   * Returns the item's schedule. Loads the case only if the step has its own schedule in some
   * version.
   */
  private ReminderLadder of(DueItem item) {
    String step = item.row().step();
    return own(step::equals).findAny().isEmpty()
        ? whole()
        : telling
            .data()
            .caseFile(item.subject(), telling.now())
            .assessment()
            .review(item.row().review().orElse(ReviewType.OF_CASE))
            .flatMap(review -> review.type().mails(step).reminders())
            .orElseGet(this::whole);
  }

  /** Returns the reminder due today for a deadline with the given last day. */
  Optional<Reminder> turn(ReminderLadder ladder, LocalDate last) {
    return last.isBefore(today())
        ? ladder
            .after(worked(last, today()))
            .filter(
                one ->
                    !telling
                        .data()
                        .calendar()
                        .after(last, one.days())
                        .isBefore(today().minusDays(LATE)))
        : ladder.before(worked(today(), last));
  }

  /** Counts the working days after {@code from}, up to and including {@code to}. */
  private int worked(LocalDate from, LocalDate to) {
    return (int)
        from.plusDays(1)
            .datesUntil(to.plusDays(1))
            .filter(telling.data().calendar()::works)
            .count();
  }
}
