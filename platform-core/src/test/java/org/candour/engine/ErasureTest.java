package org.candour.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Personal values are erased")
class ErasureTest {
  private static final long FACTS = 2;
  private static final Map<String, Value> REASON =
      Map.of("reason", new Value.Text("Asked for by the family, and granted."));

  /** Builds a case whose fact “abuse” is a personal value, in its stored form. */
  private static CaseFile caseFile(Value content) {
    CaseFile caseFile = CaseScenario.referred().on("Tue 3 Mar 2026 9:00").caseFile();
    List<JournalEntry> journal =
        caseFile.journal().stream()
            .map(
                e -> {
                  Map<String, Value> answers = new HashMap<>(e.event().answers());
                  answers.computeIfPresent(
                      "abuse", (id, v) -> new Value.Personal("v1", "00ff", content));
                  return e.withEvent(e.event().withAnswers(answers));
                })
            .toList();
    return caseFile.withJournal(journal);
  }

  private static String refused(
      PersonId by, EntryBasis basis, Value content, JournalEvent... events) {
    AtInstant now = TestDates.at("Tue 3 Mar 2026 9:00");
    Ruling ruling =
        new CaseScenario(caseFile(content), now, Optional.empty()).by(by).ask(basis, now, events);
    return ruling instanceof Ruling.Refused no
        ? no.reasons().stream().map(Reason::message).collect(Collectors.joining("\n"))
        : "";
  }

  private static String refused(JournalEvent... events) {
    return refused(PeopleFixtures.MANAGER, EntryBasis.ACT, new Value.YesNo(true), events);
  }

  private static ValuesErased erasure(long sequence, String field, String value) {
    return new ValuesErased(List.of(new Erasure(sequence, field, value)), REASON);
  }

  @Test
  void by_the_business_unit_with_a_reason() {
    assertEquals("", refused(erasure(FACTS, "abuse", "v1")));
  }

  @Test
  void by_no_other_user() {
    String message =
        refused(
            PeopleFixtures.SCRUTINEER,
            EntryBasis.ACT,
            new Value.YesNo(true),
            erasure(FACTS, "abuse", "v1"));
    assertEquals("Only the business unit can erase personal information.", message);
  }

  @Test
  void not_without_a_reason() {
    String message =
        refused(new ValuesErased(List.of(new Erasure(FACTS, "abuse", "v1")), Map.of()));
    assertEquals("Enter the reason for the erasure and who requested it.", message);
  }

  @Test
  void not_as_a_report_of_what_happened_elsewhere() {
    String message =
        refused(
            PeopleFixtures.MANAGER,
            EntryBasis.REPORT,
            new Value.YesNo(true),
            erasure(FACTS, "abuse", "v1"));
    assertEquals("An erasure cannot be recorded as a past event.", message);
  }

  @Test
  void only_if_they_exist() {
    assertTrue(refused(erasure(99, "abuse", "")).startsWith("Entry 99 has no answer"));
    assertTrue(refused(erasure(FACTS, "nothing", "")).startsWith("Entry 2 has no answer"));
    assertTrue(refused(erasure(FACTS, "child", "")).contains("is not personal information"));
    assertTrue(refused(new ValuesErased(List.of(), REASON)).startsWith("Select at least one"));
  }

  @Test
  void once() {
    assertEquals(
        "“abuse” in entry 2 has already been erased.",
        refused(
            PeopleFixtures.MANAGER,
            EntryBasis.ACT,
            new Value.Erased(),
            erasure(FACTS, "abuse", "v1")));
    Erasure erasure = new Erasure(FACTS, "abuse", "v1");
    assertEquals(
        "Select each answer only once.",
        refused(new ValuesErased(List.of(erasure, erasure), REASON)));
  }

  @Test
  void and_no_withdrawal_brings_them_back() {
    assertEquals(
        "An erasure is permanent and cannot be withdrawn.",
        refused(erasure(FACTS, "abuse", "v1"), CaseScenario.withdraws(4)));
  }
}
