package org.candour.engine.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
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
 * @param inBusinessUnit whether the caller is in the business unit
 * @param reported whether the change is reported as having happened elsewhere
 * @param calendar the current calendar
 */
public record ClosureValidator(
    PersonId by,
    boolean inBusinessUnit,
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
  public void validate(JournalEvent event, ValidationResult result) {
    if (!inBusinessUnit) {
      result.addViolation(
          Reason.authority("Only the business unit can add or remove non-working days.")
              .withRemedy("Ask the business unit to do it."));
      return;
    }
    if (reported) {
      result.addViolation(
          Reason.integrity("basis", "Non-working days cannot be recorded as a past event.")
              .withRemedy("Add them now. You can include dates in the past."));
    }
    if (event instanceof DaysClosed daysClosed) {
      validateClosure(daysClosed, result);
    } else if (event instanceof DaysReopened daysOpened) {
      validateReopening(daysOpened, result);
    } else {
      validateResponse((CalendarChangeDecided) event, result);
    }
  }

  private void validateClosure(DaysClosed daysClosed, ValidationResult result) {
    result.addViolation(checkName(daysClosed.name()));
    Optional<Reason> period = checkPeriod(daysClosed.from(), daysClosed.until());
    result.addViolation(period.or(() -> checkNoOverlap(daysClosed)));
    // A future closure clears nothing that is overdue; deadlines counted back from a later day only
    // move earlier.
    requireApprovalIfRetroactive(daysClosed.from(), false, result);
  }

  private static Optional<Reason> checkName(String name) {
    if (name.isBlank()) {
      return Optional.of(
          Reason.input("name", "Enter a short reason.")
              .withRemedy("For example, “Staff training”. All users can see it."));
    }
    boolean oneLine = name.codePoints().noneMatch(Character::isISOControl);
    return oneLine && name.codePointCount(0, name.length()) <= LONGEST_NAME
        ? Optional.empty()
        : Optional.of(
            Reason.input("name", "The reason must be one line of 60 characters or fewer.")
                .withRemedy("Shorten it. It is shown beside every deadline that changes."));
  }

  private Optional<Reason> checkPeriod(LocalDate from, LocalDate until) {
    if (until.isBefore(from)) {
      return Optional.of(
          Reason.input("until", "The end date must be the same as or after the start date.")
              .withRemedy("Check both dates."));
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
              .withRemedy("Check the year. For a longer closure, add one month at a time."));
    }
    if (from.isBefore(today.minusYears(1)) || until.isAfter(today.plusYears(YEARS_AHEAD))) {
      return Optional.of(
          Reason.integrity(
                  "from",
                  "The dates must be between 1 year ago and " + YEARS_AHEAD + " years from now.")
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
                        + (other.counts()
                            ? " is already a non-working day: "
                            : " is already awaiting approval as a non-working day: ")
                        + other.name()
                        + ".")
                .withRemedy("Enter different dates, or remove that closure first."));
      }
    }
    return days.stream().anyMatch(calendar::isWorkingDay)
        ? Optional.empty()
        : Optional.of(
            Reason.integrity("from", notWorked(daysClosed.from(), daysClosed.until()))
                .withRemedy("Enter a date when the office would normally be open."));
  }

  private String notWorked(LocalDate from, LocalDate until) {
    return from.equals(until)
        ? ""
            + LondonTime.format(from)
            + " is already a non-working day: "
            + calendar.closed(from).orElse("")
            + "."
        : "Every day from "
            + LondonTime.format(from)
            + " to "
            + LondonTime.format(until)
            + " is already a non-working day.";
  }

  private void validateReopening(DaysReopened daysOpened, ValidationResult result) {
    Optional<Closure> closure = closures.at(daysOpened.sequence());
    result.addViolation(
        closure
            .map(ClosureValidator::mayOpen)
            .orElseGet(
                () -> Optional.of(Reason.integrity("place", "That closure could not be found."))));
    if (lacksReason(daysOpened)) {
      result.addViolation(Reason.input(REASON, "Enter why these should be working days again."));
    }
    closure.ifPresent(
        reopened -> requireApprovalIfRetroactive(reopened.from(), daysOpened.clears(), result));
  }

  private static Optional<Reason> mayOpen(Closure closure) {
    return switch (closure.state()) {
      case CLOSED -> Optional.empty();
      case OPEN -> Optional.of(Reason.integrity("place", "These are already working days again."));
      case TO_CLOSE ->
          Optional.of(
              Reason.integrity("place", "These non-working days are still awaiting approval.")
                  .withRemedy("Approve or reject the request instead."));
      case TO_OPEN ->
          Optional.of(
              Reason.integrity(
                      "place",
                      "A request to remove these non-working days is already awaiting approval.")
                  .withRemedy("Approve or reject the request instead."));
    };
  }

  /** A change that moves a deadline that may already have been missed needs a second person. */
  private void requireApprovalIfRetroactive(
      LocalDate from, boolean clears, ValidationResult result) {
    if (from.isBefore(today)) {
      result.waits("The dates are in the past, so a colleague must approve the change.");
    } else if (clears) {
      result.waits(
          "An overdue task would no longer be overdue, so a colleague must approve the change.");
    }
  }

  private void validateResponse(CalendarChangeDecided daysAnswered, ValidationResult result) {
    Optional<Closure> closure = closures.awaitingApprovalAt(daysAnswered.sequence());
    if (closure.isEmpty()) {
      result.addViolation(
          Reason.integrity("place", "This change is not awaiting approval.")
              .withRemedy(
                  "A colleague may have dealt with it. Check the list of non-working days."));
      return;
    }
    boolean ownEntry = closure.get().asked().orElseThrow().metadata().by().person().equals(by);
    if (daysAnswered.agreed() && ownEntry) {
      result.addViolation(
          Reason.authority("You cannot approve your own change.")
              .withRemedy(
                  "Ask a colleague in the business unit. If there is no one else, add a"
                      + " colleague first."));
    }
    if (!daysAnswered.agreed() && !ownEntry && lacksReason(daysAnswered)) {
      result.addViolation(Reason.input(REASON, "Enter a reason for rejecting the change."));
    }
  }

  private static boolean lacksReason(JournalEvent event) {
    return !(event.answers().get(REASON) instanceof Value.Text text) || text.text().isBlank();
  }
}
