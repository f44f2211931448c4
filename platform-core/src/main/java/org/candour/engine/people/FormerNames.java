package org.candour.engine.people;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;

/**
 * The names that people had at an earlier moment, which a signed, sent or confirmed paper keeps.
 *
 * <p>Erasure still wins. Someone whose present name is erased has no former name, and neither has
 * someone whose earlier name alone was erased.
 */
public final class FormerNames {
  private FormerNames() {}

  /** Returns whether any name was recorded after the moment. It needs no personal values. */
  public static boolean mayExist(List<JournalEntry> journal, Instant moment) {
    return journal.stream()
        .anyMatch(
            entry ->
                entry.event() instanceof PersonNamed
                    && entry.metadata().recorded().isAfter(moment));
  }

  /** Reads the names from a partnership's journal. */
  public static Map<PersonId, String> at(Instant moment, Journal journal) {
    Roster now = Roster.of(journal, Instant.MAX);
    Map<PersonId, String> names = new HashMap<>();
    Roster.of(journal, moment)
        .names()
        .forEach(
            (then, name) -> {
              PersonId person = now.resolve(then);
              if (now.names().getOrDefault(person, new Value.Erased()).asText().isPresent()) {
                name.asText().ifPresent(text -> names.put(person, text));
              }
            });
    return names;
  }
}
