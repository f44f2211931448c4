package org.candour.engine.people;

import java.util.List;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.validation.Journal;

/**
 * The engine's input for the people of one partnership, as immutable values.
 *
 * @param journal the partnership's own journal, in order
 * @param founding whether the request comes from the service's configuration, which may only
 *     appoint the first people of a partnership that has no business unit
 * @param withoutCases whether it is known to have had no case, so that a policy can start at once
 */
public record PeopleFile(
    JournalSubject subject,
    Journal journal,
    FrameworkHistory frameworks,
    WorkingCalendar calendar,
    boolean founding,
    boolean withoutCases) {

  /** Returns a copy for a partnership that has had no case yet. */
  public PeopleFile beforeFirstCase() {
    return new PeopleFile(subject, journal, frameworks, calendar, founding, true);
  }

  /** Returns a copy with an entry appended. */
  PeopleFile plus(JournalEntry entry) {
    Journal longer = journal.plus(List.of(entry));
    return new PeopleFile(subject, longer, frameworks, calendar, founding, withoutCases);
  }
}
