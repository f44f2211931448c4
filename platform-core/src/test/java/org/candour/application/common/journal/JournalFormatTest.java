package org.candour.application.common.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The bytes of an entry")
class JournalFormatTest {
  private static final AtInstant NOW = new AtInstant(Instant.parse("2026-03-02T09:15:00.123456Z"));
  private static final PersonId MO = new PersonId("mo");

  private static EntryContent content(JournalEvent event) {
    Verdict verdict =
        new Verdict(
            false,
            List.of(
                new EntryFlag(
                    EntryFlag.Kind.LATE, Optional.of("NS-H-1"), "Completed after the due date.")),
            Map.of(
                "NS-E-1",
                new Finding(
                    "all of these",
                    Answer.NOT_KNOWN,
                    List.of(new Finding("The child died", Answer.NOT_KNOWN, List.of())))));
    return new EntryContent(
        new EntryMetadata(
            NOW, NOW.instant(), new Actor(MO, "Business manager"), EntryBasis.REPORT, 4, 2),
        event,
        verdict);
  }

  private static String text(EntryContent content) {
    return new String(JournalFormat.write(content), java.nio.charset.StandardCharsets.UTF_8);
  }

  /** Covers the stored form that has no meeting field. */
  @Test
  void give_two_readers_one_copy_of_each_id() {
    byte[] stored = JournalFormat.write(content(new ReviewEvent.CaseOpened("NS-2026-0001")));

    EntryContent first = JournalFormat.read(stored, JournalFormat.NUMBER);
    EntryContent second = JournalFormat.read(stored, JournalFormat.NUMBER);

    assertThat(second).isEqualTo(first);
    assertThat(second.stamp().by().person().value()).isSameAs(first.stamp().by().person().value());
    assertThat(second.verdict().marks().get(0).rule().orElseThrow())
        .isSameAs(first.verdict().marks().get(0).rule().orElseThrow());
  }

  @Test
  void of_a_disagreement_without_a_meeting_field_read_as_having_no_meeting() {
    for (JournalEvent event :
        List.of(
            new DisagreementEscalated("review-1", "decide", 2, Map.of(), Optional.empty()),
            new DisagreementSettled(
                "review-1", "decide", "review", Map.of(), Optional.empty(), Optional.empty()))) {
      EntryContent content = content(event);
      String older = text(content).replace(",\"sitting\":null", "").replace(",\"adopts\":null", "");
      assertFalse(older.contains("sitting") || older.contains("adopts"), older);
      byte[] stored = older.getBytes(StandardCharsets.UTF_8);
      assertEquals(content, JournalFormat.read(stored, JournalFormat.NUMBER));
    }
  }

  @Test
  void of_a_format_that_is_not_known_are_refused() {
    byte[] written = JournalFormat.write(content(new CaseOpened("NS-2026-0001")));
    assertThrows(IllegalArgumentException.class, () -> JournalFormat.read(written, 2));
  }

  @Nested
  class Of_a_personal_value {
    @Test
    void contain_its_salted_hash_and_not_its_content() {
      Value personal = new Value.Personal("v1", "abcd", new Value.Text("Invented Name"));
      String written =
          new String(
              JournalFormat.write(content(new FactsRecorded(Map.of("name", personal)))),
              StandardCharsets.UTF_8);
      assertTrue(written.contains("abcd"));
      assertFalse(written.contains("Invented Name"));
    }

    @Test
    void read_back_as_erased_until_the_value_is_restored() {
      Value personal = new Value.Personal("v1", "abcd", new Value.Text("Invented Name"));
      byte[] written = JournalFormat.write(content(new FactsRecorded(Map.of("name", personal))));
      assertEquals(
          new Value.Erased(),
          JournalFormat.read(written, JournalFormat.NUMBER).what().answers().get("name").open());
    }
  }
}
