package org.candour.engine.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CalendarEvent.DaysAnswered;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysOpened;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates closing and reopening days. These are the product's rules: only the business unit may
 * move dates that people rely on, and a change that affects the past needs a second person.
 *
 * @param by the caller
 * @param runs whether the caller is in the business unit
 * @param reported whether the change is reported as having happened elsewhere
 * @param calendar the current calendar
 */
public record ClosureValidator(
    PersonId by,
    boolean runs,
    boolean reported,
    LocalDate today,
    Closures closures,
    WorkingCalendar calendar) {
  /** The answer key that holds the reason. */
  public static final String REASON = "reason";

  /** The maximum length of a closure, in days. A longer one is probably a mistyped year. */
  public static final int MOST_DAYS = 31;

  /** The maximum length of a closure's name. */
  public static final int LONGEST_NAME = 60;

  private static final int YEARS_AHEAD = 2;

  /** Validates a closure, a reopening or a second person's response. */
  public void validate(JournalEvent event, ValidationResult judgement) {
    if (!runs) {
      judgement.addViolation(
          Reason.authority("Days are closed and opened again by the business unit.")
              .withRemedy("Ask the business unit to do it."));
      return;
    }
    if (reported) {
      judgement.addViolation(
          Reason.integrity("basis", "Days are closed here and now, and cannot be reported.")
              .withRemedy("Enter it as an act. A day that has passed can be closed too."));
    }
    if (event instanceof DaysClosed daysClosed) {
      validateClosure(daysClosed, judgement);
    } else if (event instanceof DaysOpened daysOpened) {
      validateReopening(daysOpened, judgement);
    } else {
      validateResponse((DaysAnswered) event, judgement);
    }
  }

  private void validateClosure(DaysClosed daysClosed, ValidationResult judgement) {
    judgement.addViolation(checkName(daysClosed.name()));
    Optional<Reason> period = checkPeriod(daysClosed.from(), daysClosed.until());
    judgement.addViolation(period.or(() -> checkNoOverlap(daysClosed)));
    // A future closure clears nothing that is overdue; deadlines counted back from a later day only
    // move earlier.
    requireApprovalIfRetroactive(daysClosed.from(), false, judgement);
  }

  private static Optional<Reason> checkName(String name) {
    if (name.isBlank()) {
      return Optional.of(
          Reason.input("name", "Say why, in a few words.")
              .withRemedy("For example “Staff training”. Everybody reads it."));
    }
    boolean oneLine = name.codePoints().noneMatch(Character::isISOControl);
    return oneLine && name.codePointCount(0, name.length()) <= LONGEST_NAME
        ? Optional.empty()
        : Optional.of(
            Reason.input("name", "Why it is closed has at most 60 characters, in one line.")
                .withRemedy("Shorten it. It stands beside each date that moves."));
  }

  private Optional<Reason> checkPeriod(LocalDate from, LocalDate until) {
    if (until.isBefore(from)) {
      return Optional.of(
          Reason.input("until", "The last day cannot be before the first.")
              .withRemedy("Check both days."));
    }
    if (from.plusDays(MOST_DAYS).compareTo(until) <= 0) {
      return Optional.of(
          Reason.integrity(
                  "until",
                  "From "
                      + LondonTime.format(from)
                      + " to "
                      + LondonTime.format(until)
                      + " is more than "
                      + MOST_DAYS
                      + " days.")
              .withRemedy(
                  "Check the year. If it really is closed for so long, enter one month after the"
                      + " other."));
    }
    if (from.isBefore(today.minusYears(1)) || until.isAfter(today.plusYears(YEARS_AHEAD))) {
      return Optional.of(
          Reason.integrity(
                  "from", "A day can be closed from a year ago to " + YEARS_AHEAD + " years ahead.")
              .withRemedy("Check the year."));
    }
    return Optional.empty();
  }

  /**
   * Closures must not overlap, so that each can be withdrawn independently. They may include bank
   * holidays.
   */
  private Optional<Reason> checkNoOverlap(DaysClosed daysClosed) {
    List<LocalDate> days = Closure.weekdays(daysClosed.from(), daysClosed.until());
    for (Closure other : closures.activeOrPending()) {
      Optional<LocalDate> both = days.stream().filter(other::includes).findFirst();
      if (both.isPresent()) {
        return Optional.of(
            Reason.integrity(
                    "from",
                    LondonTime.format(both.get())
                        + (other.counts() ? " is closed already: " : " is to be closed already: ")
                        + other.name()
                        + ".")
                .withRemedy("Choose other days, or take that closure back first."));
      }
    }
    return days.stream().anyMatch(calendar::isWorkingDay)
        ? Optional.empty()
        : Optional.of(
            Reason.integrity("from", notWorked(daysClosed.from(), daysClosed.until()))
                .withRemedy("Choose a day on which the office would be open."));
  }

  private String notWorked(LocalDate from, LocalDate until) {
    return from.equals(until)
        ? "Nobody works on "
            + LondonTime.format(from)
            + " anyway: "
            + calendar.closed(from).orElse("")
            + "."
        : "Nobody works on any day from "
            + LondonTime.format(from)
            + " to "
            + LondonTime.format(until)
            + " anyway.";
  }

  private void validateReopening(DaysOpened daysOpened, ValidationResult judgement) {
    Optional<Closure> closure = closures.at(daysOpened.place());
    judgement.addViolation(
        closure
            .map(ClosureValidator::mayOpen)
            .orElseGet(() -> Optional.of(Reason.integrity("place", "There is no such closure."))));
    if (lacksReason(daysOpened)) {
      judgement.addViolation(Reason.input(REASON, "Say why these days are worked after all."));
    }
    closure.ifPresent(
        otherClosure ->
            requireApprovalIfRetroactive(otherClosure.from(), daysOpened.clears(), judgement));
  }

  private static Optional<Reason> mayOpen(Closure closure) {
    return switch (closure.state()) {
      case CLOSED -> Optional.empty();
      case OPEN -> Optional.of(Reason.integrity("place", "These days are open again already."));
      case TO_CLOSE ->
          Optional.of(
              Reason.integrity("place", "These days are not closed yet: a second person is asked.")
                  .withRemedy("Answer that instead."));
      case TO_OPEN ->
          Optional.of(
              Reason.integrity(
                      "place", "These days are to be open again already: a second person is asked.")
                  .withRemedy("Answer that instead."));
    };
  }

  /** A change that moves a deadline that may already have been missed needs a second person. */
  private void requireApprovalIfRetroactive(
      LocalDate from, boolean clears, ValidationResult judgement) {
    if (from.isBefore(today)) {
      judgement.waits("It is about days that have passed, so a second person is asked to agree.");
    } else if (clears) {
      judgement.waits(
          "Something would no longer be overdue, so a second person is asked to agree.");
    }
  }

  private void validateResponse(DaysAnswered daysAnswered, ValidationResult judgement) {
    Optional<Closure> closure = closures.awaitingApprovalAt(daysAnswered.place());
    if (closure.isEmpty()) {
      judgement.addViolation(
          Reason.integrity("place", "Nothing waits for a second person there.")
              .withRemedy("Somebody may have answered already: look at the closed days again."));
      return;
    }
    boolean ownEntry = closure.get().asked().orElseThrow().stamp().by().person().equals(by);
    if (daysAnswered.agreed() && ownEntry) {
      judgement.addViolation(
          Reason.authority("You entered it yourself, so you cannot be the second person.")
              .withRemedy(
                  "Ask somebody else of the business unit. If there is nobody, appoint them."));
    }
    if (!daysAnswered.agreed() && !ownEntry && lacksReason(daysAnswered)) {
      judgement.addViolation(Reason.input(REASON, "Say why you do not agree."));
    }
  }

  private static boolean lacksReason(JournalEvent event) {
    return !(event.answers().get(REASON) instanceof Value.Text text) || text.text().isBlank();
  }
}
