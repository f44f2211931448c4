package org.candour.engine.people;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.WorkingCalendar;

/**
 * The engine's input for the people of one partnership, as immutable values.
 *
 * @param journal the partnership's own journal, in order
 * @param founding whether the request comes from the service's configuration, which may only
 *     appoint the first people of a partnership that has no business unit
 */
public record PeopleFile(
    JournalSubject subject,
    List<JournalEntry> journal,
    FrameworkHistory frameworks,
    WorkingCalendar calendar,
    boolean founding) {
  public PeopleFile {
    journal = List.copyOf(journal);
  }

  /** Returns a copy with an entry appended. */
  PeopleFile plus(JournalEntry entry) {
    List<JournalEntry> longer = new ArrayList<>(journal);
    longer.add(entry);
    return new PeopleFile(subject, longer, frameworks, calendar, founding);
  }
}
