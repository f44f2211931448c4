package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.letters.LetterKind;
import org.candour.casework.request.Policies;
import org.candour.casework.store.ReadKind;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.pathway.Owner;
import org.candour.persistence.SaidOfAMeetingLaterTest.Decided;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.printing.WrittenPaper;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A letter from a case")
class LettersTest {

  /** The panel has decided, and the national panel must be notified of such reviews. */
  private static Casework casework(Panel at) {
    return new Casework(
        at.db().store(),
        new Policies(
            new InventedTexts(
                Northshire.telling("notice", new Owner.Outside("The National Panel")))),
        at::now);
  }

  private static Decided decided(TestStore db) {
    Decided decided = Decided.on(db);
    decided
        .at()
        .onCase(
            "manager",
            decided.reference(),
            new Command.RecordFacts(Map.of("name", new Value.Text("Zoë O’Brien"))));
    return decided;
  }

  private static Optional<String> letter(
      Decided its, String person, LetterKind kind, String agency) {
    return casework(its.at())
        .letters()
        .write(its.at().who(person), its.reference(), "review-1", kind, agency)
        .map(WrittenPaper::toString);
  }

  @Test
  void tells_the_national_panel_who_it_is_about_and_why_it_was_decided(TestStore db) {
    Decided its = decided(db);
    String letter = letter(its, "manager", LetterKind.NATIONAL, "").orElseThrow();
    assertTrue(letter.contains("To: The National Panel"), letter);
    assertTrue(letter.contains(its.reference()), letter);
    assertTrue(letter.contains("Zoë O’Brien"), letter);
    assertTrue(letter.contains("It was serious."), letter);
    assertTrue(letter.contains("[TO FILL IN: who to ring, and the number]"), letter);
  }

  @Test
  void names_nobody_to_an_agency_or_a_referrer_and_gives_no_reason_as_it_was_written(TestStore db) {
    Decided its = decided(db);
    for (LetterKind kind : List.of(LetterKind.AGENCY, LetterKind.REFERRER)) {
      String letter = letter(its, "manager", kind, "police").orElseThrow();
      assertTrue(letter.contains("(ZO)"), letter);
      assertTrue(letter.contains("What was decided, and why"), letter);
      assertTrue(letter.contains("[TO FILL IN: why, naming nobody]"), letter);
      assertFalse(letter.contains("Zoë"), letter);
      assertFalse(letter.contains("It was serious."), letter);
      assertFalse(letter.contains("A fall."), letter);
    }
  }

  @Test
  void is_for_those_alone_for_whom_the_case_opens_and_is_recorded(TestStore db) {
    Decided its = decided(db);
    its.at().holds("head", "schools");
    assertEquals(Optional.empty(), letter(its, "head", LetterKind.REFERRER, ""));
    assertEquals(Optional.empty(), letter(its, "manager", LetterKind.AGENCY, "schools"));
    letter(its, "nurse", LetterKind.REFERRER, "");
    String id = db.get(tx -> tx.cases().byReference(db.here(), its.reference())).orElseThrow().id();
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
            .anyMatch(
                read ->
                    read.what() == ReadKind.PAPER
                        && read.part().equals("Letter to the referrer")
                        && read.person().value().equals("nurse")));
  }

  @Test
  void to_the_national_panel_is_not_written_where_the_policy_tells_it_nothing(TestStore db) {
    Decided its = decided(db);
    Casework plain = its.at().casework();
    assertEquals(
        Optional.empty(),
        plain
            .letters()
            .write(its.at().who("manager"), its.reference(), "review-1", LetterKind.NATIONAL, ""));
    assertTrue(
        plain.letters().of(its.at().who("manager"), its.reference()).orElseThrow().to().stream()
            .noneMatch(to -> to.kind() == LetterKind.NATIONAL));
  }
}
