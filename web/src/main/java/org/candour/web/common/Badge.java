package org.candour.web.common;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;

/**
 * A status badge. It has a shape, text and a colour, so that its meaning never depends on just one
 * of them.
 *
 * @param look the name of its shape and colour in the style sheet
 */
public record Badge(Look look, String text) {
  private static final int DUE_SOON_DAYS = 3;

  /** The badge styles. */
  public enum Look {
    OVER,
    RISK,
    TRACK,
    DONE,
    REST;

    /** Returns the name used in the style sheet. */
    public String code() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  /** Returns the badge for an open deadline, counted in London days. */
  public static Badge due(Instant dueBefore, Instant now) {
    return open(
        LondonTime.lastDay(dueBefore), DueDates.hasPassed(dueBefore, now), LondonTime.dayOf(now));
  }

  /** Returns the badge for a step's deadline. */
  public static Badge of(StepDeadline due, Instant now) {
    return switch (due.state()) {
      case MET ->
          new Badge(Look.DONE, due.dueBefore().isPresent() ? "Completed on time" : "Completed");
      case MET_LATE ->
          new Badge(
              Look.RISK,
              due.target()
                  ? "Completed after the target"
                  : "Completed " + due.late(now).map(by -> by + " ").orElse("") + "late");
      case MISSED -> new Badge(Look.RISK, "Missed");
      case NOT_YET_RUNNING ->
          new Badge(Look.REST, due.calculation().isPresent() ? "Cannot start yet" : "No date yet");
      case NO_LONGER_ASKED -> new Badge(Look.REST, "No longer needed");
      case OPEN, OVERDUE ->
          due.dueBefore()
              .map(at -> running(due, at, now))
              .orElse(new Badge(Look.REST, "No due date"));
    };
  }

  /**
   * Returns the badge for a list row. A date that has passed without being overdue was only a
   * target.
   */
  public static Badge listed(Instant dueBefore, boolean overdue, Instant now) {
    return forTargetOrDeadline(!overdue, dueBefore, now);
  }

  /** Returns the badge for the same work while it is paused, when it can still be overdue. */
  public Badge paused() {
    return look == Look.OVER
        ? new Badge(look, "Paused, " + Sentence.uncapitalise(text))
        : new Badge(Look.REST, "Paused");
  }

  /** Returns the badge for a running deadline, giving any lateness in the unit of its limit. */
  private static Badge running(StepDeadline due, Instant dueBefore, Instant now) {
    return due.lateAt(new AtInstant(now))
        .map(
            by ->
                due.target()
                    ? new Badge(Look.RISK, "Target passed by " + by)
                    : new Badge(Look.OVER, "Overdue by " + by))
        .orElseGet(() -> forTargetOrDeadline(due.target(), dueBefore, now));
  }

  private static Badge forTargetOrDeadline(boolean target, Instant dueBefore, Instant now) {
    Badge plain = due(dueBefore, now);
    return target && plain.look == Look.OVER
        ? new Badge(Look.RISK, plain.text.replace("Overdue", "Target passed"))
        : plain;
  }

  private static Badge open(LocalDate day, boolean late, LocalDate today) {
    long days = ChronoUnit.DAYS.between(today, day);
    if (late) {
      return new Badge(Look.OVER, days == 0 ? "Overdue since today" : "Overdue by " + count(-days));
    }
    String text =
        switch (Math.toIntExact(days)) {
          case 0 -> "Due today";
          case 1 -> "Due tomorrow";
          default -> "Due in " + count(days);
        };
    return new Badge(days <= DUE_SOON_DAYS ? Look.RISK : Look.TRACK, text);
  }

  private static String count(long days) {
    return Plural.count(days, "day");
  }
}
