package org.candour.api.common.view;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.application.common.command.StoredNames;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.time.EventTime;

/**
 * A journal entry with its verdict.
 *
 * @param kind the event type, such as {@code step-done}
 * @param what the event's fields by name
 * @param hash the hex hash of the previous hash and this entry's stored bytes
 */
public record JournalEntryResponse(
    long place,
    Class<? extends JournalEvent> kind,
    EventTime happened,
    Instant recorded,
    By by,
    EntryBasis basis,
    int framework,
    int calendar,
    boolean effective,
    List<MarkResponse> marks,
    Map<String, Finding> criteria,
    Map<String, Object> what,
    Optional<String> previous,
    Optional<String> hash) {

  /** Who recorded the entry, and in what capacity. */
  public record By(String person, Optional<String> name, String capacity) {}

  /** A flag set when the entry was validated. */
  public record MarkResponse(EntryFlag.Kind kind, Optional<String> rule, String says) {}

  /** Creates the response, with the previous entry's hash and this entry's own. */
  public static JournalEntryResponse of(
      JournalEntry entry,
      Map<String, String> names,
      Optional<String> previous,
      Optional<String> hash) {
    String person = entry.metadata().by().person().value();
    return new JournalEntryResponse(
        entry.sequence(),
        entry.event().getClass(),
        entry.metadata().happened(),
        entry.metadata().recorded(),
        new By(person, Optional.ofNullable(names.get(person)), entry.metadata().by().capacity()),
        entry.metadata().basis(),
        entry.metadata().framework(),
        entry.metadata().calendar(),
        entry.effective(),
        entry.verdict().marks().stream()
            .map(m -> new MarkResponse(m.kind(), m.rule(), m.says()))
            .toList(),
        new TreeMap<>(entry.verdict().criteria()),
        parts(entry.event()),
        previous,
        hash);
  }

  /**
   * Exposes the event's record components under their stored names. The figures of a withheld
   * sample are omitted, because they hold placeholders.
   */
  private static Map<String, Object> parts(JournalEvent event) {
    Map<String, Object> parts = new LinkedHashMap<>();
    for (RecordComponent part : event.getClass().getRecordComponents()) {
      parts.put(StoredNames.of(part), read(event, part));
    }
    if (event instanceof SampleDrawn sample && sample.withheld()) {
      parts.keySet().removeAll(SampleDrawn.FIGURES);
    }
    return parts;
  }

  private static Object read(JournalEvent event, RecordComponent part) {
    try {
      return part.getAccessor().invoke(event);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot read record component", e);
    }
  }
}
