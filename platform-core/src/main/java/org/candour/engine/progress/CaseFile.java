package org.candour.engine.progress;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.candour.body.appointment.Appointments;
import org.candour.framework.History;
import org.candour.journal.Entry;
import org.candour.journal.Subject;
import org.candour.time.WorkingCalendar;

/**
 * The engine's input for one case, as immutable values.
 *
 * @param journal its entries, in order
 * @param calendar the current calendar
 * @param appointments the appointments for all dates
 */
public record CaseFile(
    Subject subject,
    List<Entry> journal,
    History frameworks,
    WorkingCalendar calendar,
    Appointments appointments) {
  public CaseFile {
    journal = List.copyOf(journal);
  }

  /**
   * Returns the appointments at an instant, without those already given up. They determine what a
   * user may do or see.
   */
  public Appointments held(Instant moment) {
    return appointments.at(moment);
  }

  /** Returns a copy with only these entries. */
  public CaseFile only(List<Entry> some) {
    return new CaseFile(subject, some, frameworks, calendar, appointments);
  }

  /** Returns a copy with a different calendar. */
  public CaseFile by(WorkingCalendar other) {
    return new CaseFile(subject, journal, frameworks, other, appointments);
  }

  /** Returns a copy with an entry appended. */
  public CaseFile plus(Entry entry) {
    List<Entry> longer = new ArrayList<>(journal);
    longer.add(entry);
    return new CaseFile(subject, longer, frameworks, calendar, appointments);
  }
}
