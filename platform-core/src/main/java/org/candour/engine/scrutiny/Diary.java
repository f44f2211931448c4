package org.candour.engine.scrutiny;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Reads the entries of a scrutineers' diary from its matter's journal. */
public final class Diary {

  private Diary() {}

  /** An entry that has not been removed. */
  public record Entry(
      long sequence, PersonId author, ScrutinyAuditEvent.DiaryEntryAdded event, boolean planned) {}

  public static List<Entry> entries(List<JournalEntry> journal) {
    Map<Long, Entry> entries = new LinkedHashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ScrutinyAuditEvent.DiaryEntryAdded added) {
        boolean planned = added.on().isAfter(LondonTime.dayOf(entry.metadata().recorded()));
        entries.put(
            entry.sequence(),
            new Entry(entry.sequence(), entry.metadata().by().person(), added, planned));
      } else if (entry.event() instanceof ScrutinyAuditEvent.DiaryEntryRemoved removed) {
        entries.remove(removed.sequence());
      }
    }
    return List.copyOf(entries.values());
  }

  /** Returns the days of the one-to-ones that were held. A plan does not count until written up. */
  public static List<LocalDate> oneToOnes(List<JournalEntry> journal) {
    return entries(journal).stream()
        .filter(
            entry ->
                !entry.planned()
                    && entry.event().activity() == ScrutinyAuditEvent.DiaryKind.ONE_TO_ONE)
        .map(entry -> entry.event().on())
        .toList();
  }
}
