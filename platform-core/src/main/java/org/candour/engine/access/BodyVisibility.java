package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewJournalIndex;

/**
 * Applies each entry's {@link Audience} to one reader of a body's journal.
 *
 * @param member whether the reader sits on the body, is in the business unit or is the scrutineer
 */
public record BodyVisibility(PersonId person, boolean member) {
  /**
   * The entries for the history of a meeting or a recurring task, with their corrections. Minutes,
   * files, joining links and legal holds have pages of their own, with narrower audiences.
   *
   * @param inScope selects the meeting or task, and the agenda items that the reader may see
   */
  public List<JournalEntry> history(List<JournalEntry> journal, Predicate<JournalEntry> inScope) {
    List<JournalEntry> visible = new ArrayList<>();
    Set<Long> sequences = new HashSet<>();
    for (JournalEntry entry : journal) {
      Audience audience = EventTraits.of(entry.event()).audience();
      boolean listed =
          audience == Audience.AMENDED_ENTRY
              ? ReviewJournalIndex.targetEntry(entry.event())
                  .filter(sequences::contains)
                  .isPresent()
              : (audience == Audience.MEETING || audience == Audience.AGENDA_ITEM)
                  && inScope.test(entry);
      if (listed) {
        sequences.add(entry.sequence());
        visible.add(disclosed(entry));
      }
    }
    return visible;
  }

  private JournalEntry disclosed(JournalEntry entry) {
    boolean whole = member || entry.metadata().by().person().equals(person);
    return whole ? entry : entry.withEvent(entry.event().withAnswers(Map.of()));
  }
}
