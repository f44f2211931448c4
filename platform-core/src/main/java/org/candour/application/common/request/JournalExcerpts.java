package org.candour.application.common.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.store.JournalRepository;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/** Reads a few entries of several cases, for a list that shows their text. It checks no access. */
public record JournalExcerpts(PartnershipId partnership, JournalRepository journals) {
  /**
   * Returns the entries with their personal values, given their sequence numbers. Both are by case
   * id.
   */
  public Map<String, List<JournalEntry>> read(Map<String, Set<Long>> sequences) {
    Map<String, List<StoredValue>> values =
        journals.valuesAt(partnership, sequences).stream()
            .collect(Collectors.groupingBy(StoredValue::subject));
    Map<String, List<JournalEntry>> excerpts = withoutPersonalValues(sequences);
    excerpts.replaceAll(
        (id, committed) -> {
          List<StoredValue> own = values.getOrDefault(id, List.of());
          // An entry may repeat the commitment to a value that was stored with another.
          return JournalReader.withPersonalValues(
              committed, holdAll(own, committed) ? own : journals.values(partnership, id));
        });
    return excerpts;
  }

  /** The same with only the commitments to their personal values. */
  public Map<String, List<JournalEntry>> withoutPersonalValues(Map<String, Set<Long>> sequences) {
    Map<String, List<JournalEntry>> excerpts = new HashMap<>();
    journals.casesAt(partnership, sequences).stream()
        .collect(Collectors.groupingBy(StoredEntry::subject))
        .forEach(
            (id, stored) ->
                excerpts.put(id, JournalReader.withCommitments(JournalSubject.ofCase(id), stored)));
    return excerpts;
  }

  private static boolean holdAll(List<StoredValue> values, List<JournalEntry> committed) {
    Set<String> ids = values.stream().map(StoredValue::id).collect(Collectors.toSet());
    return committed.stream()
        .flatMap(entry -> entry.event().answers().values().stream())
        .allMatch(
            value -> !(value instanceof Value.Personal personal) || ids.contains(personal.id()));
  }
}
