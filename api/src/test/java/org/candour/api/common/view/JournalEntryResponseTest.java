package org.candour.api.common.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.json.WireCodes;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A journal entry in the API")
class JournalEntryResponseTest {
  private static final Instant NOW = Instant.parse("2026-01-14T09:15:00Z");
  private static final LocalDate DAY = LocalDate.of(2026, 1, 14);
  private static final SampleDrawn WHOLE =
      new SampleDrawn("s", 7, Optional.empty(), DAY, DAY, 3, "00ff", List.of("T-1", "T-2"));

  private static Map<String, Object> parts(JournalEvent event) {
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(NOW),
            NOW,
            new Actor(new PersonId("sue"), "Scrutineer"),
            EntryBasis.ACT,
            1,
            1);
    JournalEntry entry =
        new JournalEntry(JournalSubject.ofPartnership("p"), 1, metadata, event, Verdict.plain());
    return JournalEntryResponse.of(entry, Map.of(), Optional.empty(), Optional.empty()).what();
  }

  @Test
  void has_all_its_parts_where_they_are_shown() {
    assertEquals(
        Set.of(
            "seed",
            "size",
            "concept",
            "from",
            "to",
            "population",
            "populationHash",
            "drawn",
            "audit"),
        parts(WHOLE).keySet());
    assertEquals(3, parts(WHOLE).get("population"));
  }

  @Test
  void keeps_the_published_names_of_a_renamed_event_and_its_components() {
    assertEquals("days-answered", WireCodes.of(CalendarChangeDecided.class));
    assertEquals(
        Map.of("place", 7L, "agreed", true, "answers", Map.of()),
        parts(new CalendarChangeDecided(7, true, Map.of())));
  }

  @Test
  void omits_withheld_numbers() {
    Map<String, Object> parts = parts(WHOLE.withholding(List.of("T-2")));
    assertEquals(Set.of("seed", "concept", "from", "to", "drawn", "audit"), parts.keySet());
    assertEquals(List.of("T-2"), parts.get("drawn"));
  }
}
