package org.candour.application.letters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.command.ReviewCommand;
import org.candour.application.request.ReferenceDataCache;
import org.candour.application.store.ReadKind;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Owner;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A letter from a case")
class LettersTest {

  /** The panel has decided, and the national panel must be notified of such reviews. */
  private static Casework casework(PanelFixture at) {
    return new Casework(
        at.db().store(),
        new ReferenceDataCache(
            new StubPolicyTextService(
                Northshire.notifying("notice", new Owner.Outside("The National Panel")))),
        at::now);
  }

  private static DecidedCase decided(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    decided
        .at()
        .onCase(
            "manager",
            decided.reference(),
            new ReviewCommand.RecordFacts(Map.of("name", new Value.Text("Zoë O’Brien"))));
    return decided;
  }

  private static Optional<String> letter(
      DecidedCase decidedCase, String person, LetterKind kind, String agency) {
    return casework(decidedCase.at())
        .letters()
        .write(decidedCase.at().who(person), decidedCase.reference(), "review-1", kind, agency)
        .map(GeneratedPaper::toString);
  }

  @Test
  void tells_the_national_panel_who_it_is_about_and_why_it_was_decided(TestStore db) {
    DecidedCase decidedCase = decided(db);
    String letter = letter(decidedCase, "manager", LetterKind.NATIONAL, "").orElseThrow();
    assertTrue(letter.contains("To: The National Panel"), letter);
    assertTrue(letter.contains(decidedCase.reference()), letter);
    assertTrue(letter.contains("Zoë O’Brien"), letter);
    assertTrue(letter.contains("It was serious."), letter);
    assertTrue(letter.contains("[TO FILL IN: who to ring, and the number]"), letter);
  }

  @Test
  void to_an_agency_or_a_referrer_has_no_names_or_verbatim_reasons(TestStore db) {
    DecidedCase decidedCase = decided(db);
    for (LetterKind kind : List.of(LetterKind.AGENCY, LetterKind.REFERRER)) {
      String letter = letter(decidedCase, "manager", kind, "police").orElseThrow();
      assertTrue(letter.contains("(ZO)"), letter);
      assertTrue(letter.contains("What was decided, and why"), letter);
      assertTrue(letter.contains("[TO FILL IN: why, naming nobody]"), letter);
      assertFalse(letter.contains("Zoë"), letter);
      assertFalse(letter.contains("It was serious."), letter);
      assertFalse(letter.contains("A fall."), letter);
    }
  }

  @Test
  void requires_access_to_the_case_and_is_logged(TestStore db) {
    DecidedCase decidedCase = decided(db);
    decidedCase.at().holds("head", "schools");
    assertEquals(Optional.empty(), letter(decidedCase, "head", LetterKind.REFERRER, ""));
    assertEquals(Optional.empty(), letter(decidedCase, "manager", LetterKind.AGENCY, "schools"));
    letter(decidedCase, "nurse", LetterKind.REFERRER, "");
    String id =
        db.get(tx -> tx.cases().byReference(db.here(), decidedCase.reference())).orElseThrow().id();
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
            .anyMatch(
                read ->
                    read.what() == ReadKind.PAPER
                        && read.part().equals("Letter to the referrer")
                        && read.person().value().equals("nurse")));
  }

  @Test
  void to_the_national_panel_is_not_written_unless_the_policy_notifies_it(TestStore db) {
    DecidedCase decidedCase = decided(db);
    Casework plain = decidedCase.at().casework();
    assertEquals(
        Optional.empty(),
        plain
            .letters()
            .write(
                decidedCase.at().who("manager"),
                decidedCase.reference(),
                "review-1",
                LetterKind.NATIONAL,
                ""));
    assertTrue(
        plain
            .letters()
            .of(decidedCase.at().who("manager"), decidedCase.reference())
            .orElseThrow()
            .to()
            .stream()
            .noneMatch(to -> to.kind() == LetterKind.NATIONAL));
  }
}
