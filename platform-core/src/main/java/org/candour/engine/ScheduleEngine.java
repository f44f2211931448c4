package org.candour.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.calendar.Closures;
import org.candour.engine.calendar.MovedDates;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.meetings.RecurringObligation;
import org.candour.engine.meetings.RecurringObligationCalculator;

/**
 * Works out a partnership's schedule: its closed days, its programme of meetings, their standing
 * items and its recurring duties. Like those of {@link Engine}, its functions are pure.
 */
public final class ScheduleEngine {
  private ScheduleEngine() {}

  /** Returns a partnership's closure days, from its journal. */
  public static Closures closures(List<JournalEntry> journal) {
    return Closures.in(journal);
  }

  /** Returns the dates of a case that would change under this calendar. */
  public static MovedDates movedDates(CaseFile caseFile, WorkingCalendar calendar, Instant now) {
    return MovedDates.between(
        new CaseAssessor(caseFile, now, now).assessStatusOnly(),
        new CaseAssessor(caseFile.withCalendar(calendar), now, now).assessStatusOnly());
  }

  /**
   * Returns which meetings in a body's programme are held, scheduled or missing on a day; none if
   * the framework sets no programme.
   *
   * @param history the meetings held and scheduled, and the events that require one
   */
  public static List<RecurringObligation> programme(
      Framework framework,
      String body,
      DutyHistory history,
      LocalDate day,
      WorkingCalendar calendar) {
    return new RecurringObligationCalculator(framework, history, day, calendar)
        .meetings(body, Optional.empty());
  }

  /** The same under the version in force, starting with the body's first whole period. */
  public static List<RecurringObligation> programme(
      FrameworkHistory frameworks,
      String body,
      DutyHistory history,
      LocalDate day,
      WorkingCalendar calendar) {
    return new RecurringObligationCalculator(
            frameworks.on(day).orElseThrow(), history, day, calendar)
        .meetings(body, frameworks.meetingSince(body, day));
  }

  /**
   * Returns the items that the framework puts on a body's agenda for a meeting on this day, in
   * order. Cases are added individually.
   */
  public static List<AgendaItem> agenda(Framework framework, String body, LocalDate day) {
    return Optional.ofNullable(framework.bodies().get(body))
        .map(constitution -> constitution.agenda().on(day))
        .orElse(List.of());
  }

  /**
   * Returns which duties outside reviews are met, due, overdue or missed on a day.
   *
   * @param history when they were carried out, and the events that require them
   */
  public static List<RecurringObligation> duties(
      Framework framework, DutyHistory history, LocalDate day, WorkingCalendar calendar) {
    return new RecurringObligationCalculator(framework, history, day, calendar).duties();
  }

  /** The same under the version in force. Adopting it does not clear what was already owed. */
  public static List<RecurringObligation> duties(
      FrameworkHistory frameworks, DutyHistory history, LocalDate day, WorkingCalendar calendar) {
    return new RecurringObligationCalculator(
            frameworks.on(day).orElseThrow(), history, day, calendar)
        .duties(duty -> frameworks.dutySince(duty, day));
  }
}
