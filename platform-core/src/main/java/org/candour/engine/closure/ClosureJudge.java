package org.candour.engine.closure;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DaysAnswered;
import org.candour.journal.Happening.DaysClosed;
import org.candour.journal.Happening.DaysOpened;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.WorkingCalendar;

/**
 * Validates closing and reopening days. These are the product's rules: only the business unit may
 * move dates that people rely on, and a change that affects the past needs a second person.
 *
 * @param by the caller
 * @param runs whether the caller is in the business unit
 * @param reported whether the change is reported as having happened elsewhere
 * @param calendar the current calendar
 */
public record ClosureJudge(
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
  public void judge(Happening what, Judgement judgement) {
    if (!runs) {
      judgement.against(
          Reason.authority("Days are closed and opened again by the business unit.")
              .toMend("Ask the business unit to do it."));
      return;
    }
    if (reported) {
      judgement.against(
          Reason.integrity("basis", "Days are closed here and now, and cannot be reported.")
              .toMend("Enter it as an act. A day that has passed can be closed too."));
    }
    if (what instanceof DaysClosed it) {
      closed(it, judgement);
    } else if (what instanceof DaysOpened it) {
      opened(it, judgement);
    } else {
      answered((DaysAnswered) what, judgement);
    }
  }

  private void closed(DaysClosed it, Judgement judgement) {
    judgement.against(name(it.name()));
    Optional<Reason> period = period(it.from(), it.until());
    judgement.against(period.or(() -> free(it)));
    // A future closure clears nothing that is overdue; deadlines counted back from a later day only
    // move earlier.
    waits(it.from(), false, judgement);
  }

  private static Optional<Reason> name(String name) {
    if (name.isBlank()) {
      return Optional.of(
          Reason.input("name", "Say why, in a few words.")
              .toMend("For example “Staff training”. Everybody reads it."));
    }
    boolean oneLine = name.codePoints().noneMatch(Character::isISOControl);
    return oneLine && name.codePointCount(0, name.length()) <= LONGEST_NAME
        ? Optional.empty()
        : Optional.of(
            Reason.input("name", "Why it is closed has at most 60 characters, in one line.")
                .toMend("Shorten it. It stands beside each date that moves."));
  }

  private Optional<Reason> period(LocalDate from, LocalDate until) {
    if (until.isBefore(from)) {
      return Optional.of(
          Reason.input("until", "The last day cannot be before the first.")
              .toMend("Check both days."));
    }
    if (from.plusDays(MOST_DAYS).compareTo(until) <= 0) {
      return Optional.of(
          Reason.integrity(
                  "until",
                  "From "
                      + Civil.words(from)
                      + " to "
                      + Civil.words(until)
                      + " is more than "
                      + MOST_DAYS
                      + " days.")
              .toMend(
                  "Check the year. If it really is closed for so long, enter one month after the"
                      + " other."));
    }
    if (from.isBefore(today.minusYears(1)) || until.isAfter(today.plusYears(YEARS_AHEAD))) {
      return Optional.of(
          Reason.integrity(
                  "from", "A day can be closed from a year ago to " + YEARS_AHEAD + " years ahead.")
              .toMend("Check the year."));
    }
    return Optional.empty();
  }

  /**
   * Closures must not overlap, so that each can be withdrawn independently. They may include bank
   * holidays.
   */
  private Optional<Reason> free(DaysClosed it) {
    List<LocalDate> days = Closure.weekdays(it.from(), it.until());
    for (Closure other : closures.standing()) {
      Optional<LocalDate> both = days.stream().filter(other::holds).findFirst();
      if (both.isPresent()) {
        return Optional.of(
            Reason.integrity(
                    "from",
                    Civil.words(both.get())
                        + (other.counts() ? " is closed already: " : " is to be closed already: ")
                        + other.name()
                        + ".")
                .toMend("Choose other days, or take that closure back first."));
      }
    }
    return days.stream().anyMatch(calendar::works)
        ? Optional.empty()
        : Optional.of(
            Reason.integrity("from", notWorked(it.from(), it.until()))
                .toMend("Choose a day on which the office would be open."));
  }

  private String notWorked(LocalDate from, LocalDate until) {
    return from.equals(until)
        ? "Nobody works on "
            + Civil.words(from)
            + " anyway: "
            + calendar.closed(from).orElse("")
            + "."
        : "Nobody works on any day from "
            + Civil.words(from)
            + " to "
            + Civil.words(until)
            + " anyway.";
  }

  private void opened(DaysOpened it, Judgement judgement) {
    Optional<Closure> closure = closures.at(it.place());
    judgement.against(
        closure
            .map(ClosureJudge::mayOpen)
            .orElseGet(() -> Optional.of(Reason.integrity("place", "There is no such closure."))));
    if (saysNothing(it)) {
      judgement.against(Reason.input(REASON, "Say why these days are worked after all."));
    }
    closure.ifPresent(its -> waits(its.from(), it.clears(), judgement));
  }

  private static Optional<Reason> mayOpen(Closure closure) {
    return switch (closure.state()) {
      case CLOSED -> Optional.empty();
      case OPEN -> Optional.of(Reason.integrity("place", "These days are open again already."));
      case TO_CLOSE ->
          Optional.of(
              Reason.integrity("place", "These days are not closed yet: a second person is asked.")
                  .toMend("Answer that instead."));
      case TO_OPEN ->
          Optional.of(
              Reason.integrity(
                      "place", "These days are to be open again already: a second person is asked.")
                  .toMend("Answer that instead."));
    };
  }

  /** A change that moves a deadline that may already have been missed needs a second person. */
  private void waits(LocalDate from, boolean clears, Judgement judgement) {
    if (from.isBefore(today)) {
      judgement.waits("It is about days that have passed, so a second person is asked to agree.");
    } else if (clears) {
      judgement.waits(
          "Something would no longer be overdue, so a second person is asked to agree.");
    }
  }

  private void answered(DaysAnswered it, Judgement judgement) {
    Optional<Closure> closure = closures.asking(it.place());
    if (closure.isEmpty()) {
      judgement.against(
          Reason.integrity("place", "Nothing waits for a second person there.")
              .toMend("Somebody may have answered already: look at the closed days again."));
      return;
    }
    boolean theirs = closure.get().asked().orElseThrow().stamp().by().person().equals(by);
    if (it.agreed() && theirs) {
      judgement.against(
          Reason.authority("You entered it yourself, so you cannot be the second person.")
              .toMend("Ask somebody else of the business unit. If there is nobody, appoint them."));
    }
    if (!it.agreed() && !theirs && saysNothing(it)) {
      judgement.against(Reason.input(REASON, "Say why you do not agree."));
    }
  }

  private static boolean saysNothing(Happening what) {
    return !(what.answers().get(REASON) instanceof Value.Text text) || text.text().isBlank();
  }
}
