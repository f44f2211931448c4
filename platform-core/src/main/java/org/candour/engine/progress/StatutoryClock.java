package org.candour.engine.progress;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;

/**
 * The one time limit by which a review is currently measured.
 *
 * @param caption what is due, such as "Report due with the national Panel"
 * @param steps the ids of the steps that stop it, in order; none while it shows one step's own
 *     limit
 * @param deadline the deadline that it counts down to, with its calculation and rule
 * @param firstDay the date of day 1
 * @param length the number of units from start to due date
 * @param position the unit that today falls in: 0 before the first, more than {@code length} once
 *     the due date has passed
 * @param elapsed the share of the time that has passed, from 0 to 1
 * @param passed whether the due date has passed
 * @param marks the local deadlines within it, earliest first
 */
public record StatutoryClock(
    String caption,
    List<String> steps,
    StepDeadline deadline,
    LocalDate start,
    LocalDate firstDay,
    LocalDate due,
    Unit unit,
    int length,
    int position,
    double elapsed,
    boolean passed,
    List<Mark> marks) {
  public StatutoryClock {
    steps = List.copyOf(steps);
    marks = List.copyOf(marks);
  }

  /** Describes the position, such as "Working day 9 of 15" or "2 working days overdue". */
  public String headline() {
    if (!passed && position == 0) {
      return Plural.count(length, unit.noun) + ", starting on " + LondonTime.format(firstDay);
    }
    if (!passed) {
      return unit.heading + " " + position + " of " + length;
    }
    int over = position - length;
    String state = deadline.target() ? "past the target date" : "overdue";
    return unit == Unit.MONTH || over < 1
        ? Character.toUpperCase(state.charAt(0)) + state.substring(1)
        : Plural.count(over, unit.noun) + " " + state;
  }

  /** Returns a copy with another mark, unless its step has one or its day is off the clock. */
  public StatutoryClock with(String label, String step, LocalDate day, boolean done) {
    if (day.isBefore(start)
        || day.isAfter(due)
        || marks.stream().anyMatch(mark -> mark.step().equals(step))) {
      return this;
    }
    double offset =
        (double) ChronoUnit.DAYS.between(start, day)
            / Math.max(1, ChronoUnit.DAYS.between(start, due));
    List<Mark> all = new ArrayList<>(marks);
    all.add(new Mark(label, step, day, offset, done));
    all.sort(Comparator.comparing(Mark::day));
    return new StatutoryClock(
        caption, steps, deadline, start, firstDay, due, unit, length, position, elapsed, passed,
        all);
  }

  /** What a clock counts. */
  public enum Unit {
    WORKING_DAY("Working day", "working day"),
    DAY("Day", "day"),
    MONTH("Month", "month");

    private final String heading;
    private final String noun;

    Unit(String heading, String noun) {
      this.heading = heading;
      this.noun = noun;
    }
  }

  /**
   * A step's planned or due date on the clock.
   *
   * @param offset its place on the clock, from 0 to 1
   */
  public record Mark(String label, String step, LocalDate day, double offset, boolean done) {}
}
