package org.candour.application.reviews.letters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reviews.reports.ReportFixture;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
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
    return at.db()
        .casework(
            Northshire.notifying("notice", new Owner.Outside("The National Panel", true)), at::now);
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
        .write(decidedCase.at().user(person), decidedCase.reference(), "review-1", kind, agency)
        .map(GeneratedPaper::toString);
  }

  @Test
  void tells_the_national_panel_who_it_is_about_and_why_it_was_decided(TestStore db) {
    DecidedCase decidedCase = decided(db);
    String letter = letter(decidedCase, "manager", LetterKind.NATIONAL, "").orElseThrow();
    assertThat(letter).contains("The National Panel", "Northshire Council, Chaired the meeting");
    assertTrue(letter.contains(decidedCase.reference()), letter);
    assertTrue(letter.contains("Zoë O’Brien"), letter);
    assertTrue(letter.contains("It was serious."), letter);
    assertThat(letter).doesNotContain("TO FILL IN");
  }

  @Test
  void to_an_agency_or_a_referrer_has_no_names_or_verbatim_reasons(TestStore db) {
    DecidedCase decidedCase = decided(db);
    for (LetterKind kind : List.of(LetterKind.AGENCY, LetterKind.REFERRER)) {
      String letter =
          letter(decidedCase, "manager", kind, kind == LetterKind.AGENCY ? "police" : "")
              .orElseThrow();
      assertFalse(letter.contains("(ZO)"), letter);
      assertThat(letter).contains("On 19 January 2026, we decided ").doesNotContain("TO FILL IN");
      assertFalse(letter.contains("Zoë"), letter);
      assertFalse(letter.contains("It was serious."), letter);
      assertFalse(letter.contains("A fall."), letter);
    }
  }

  @Test
  void to_a_referrer_greets_them_by_name_if_the_referral_gives_one(TestStore db) {
    DecidedCase unnamed = decided(db);
    PanelFixture at = unnamed.at();
    String named = at.refer("manager", Commands.referPublicly("A fall."));

    assertThat(letter(unnamed, "manager", LetterKind.REFERRER, "").orElseThrow())
        .contains("Dear colleague,", "Yours faithfully,");
    assertThat(
            casework(at)
                .letters()
                .write(at.user("manager"), named, "review-1", LetterKind.REFERRER, "")
                .orElseThrow()
                .toString())
        .contains("Dear Jo Penn,", "Yours sincerely,");
  }

  @Test
  void covers_the_report_with_the_panels_address_and_reference_and_is_from_its_sender(
      TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.signOff();

    GeneratedPaper letter =
        at.casework()
            .letters()
            .write(
                at.user("manager"), at.decided().reference(), "review-1", LetterKind.NATIONAL, "")
            .orElseThrow();

    assertThat(String.join("\n", letter.addressBlock()))
        .contains("panel@example.org", "Your reference: A fall.");
    assertThat(letter.passages())
        .hasSize(4)
        .last()
        .asString()
        .contains("manager")
        .doesNotContain("director");
    assertThat(letter.marking()).doesNotContain("DRAFT");
  }

  @Test
  void does_not_give_the_reason_for_meeting_early_as_the_reason_for_the_decision(TestStore db) {
    Optional<String> why = Optional.of("The chair is away next week.");
    DecidedCase on =
        DecidedCase.on(
            db,
            new CommandOptions(
                EntryBasis.ACT, Optional.empty(), why, Optional.empty(), Optional.empty()));
    assertThat(on.now().history().toString()).contains(why.get());

    assertThat(letter(on, "manager", LetterKind.NATIONAL, "").orElseThrow())
        .contains("It was serious.")
        .doesNotContain(why.get());
  }

  @Test
  void releases_an_agency_only_when_nothing_continues(TestStore db) {
    DecidedCase on = decided(db);
    assertThat(letter(on, "manager", LetterKind.AGENCY, "police").orElseThrow())
        .contains("we will contact you if we need anything more")
        .doesNotContain("anything further");

    PanelFixture.done(
        casework(on.at())
            .cases()
            .execute(
                on.at().user("manager"),
                on.reference(),
                new ReviewCommand.VoidCase(Optional.empty(), "Sent twice."),
                new CommandOptions(
                    EntryBasis.ACT,
                    Optional.empty(),
                    Optional.of("It is decided in the other case."),
                    Optional.empty(),
                    Optional.empty())));
    assertThat(letter(on, "manager", LetterKind.AGENCY, "police").orElseThrow())
        .contains("You do not need to do anything further");
  }

  @Test
  void has_its_own_file_name(TestStore db) {
    DecidedCase on = decided(db);

    assertThat(LetterKind.values())
        .extracting(
            kind ->
                casework(on.at())
                    .letters()
                    .write(
                        on.at().user("manager"),
                        on.reference(),
                        "review-1",
                        kind,
                        kind == LetterKind.AGENCY ? "police" : "")
                    .orElseThrow()
                    .fileName())
        .doesNotHaveDuplicates()
        .allMatch(name -> name.startsWith(on.reference()));
  }

  @Test
  void asks_an_agency_for_its_return_before_the_request_is_recorded(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String reference = at.refer("officer", PanelFixture.referral("police"));

    GeneratedPaper letter =
        at.casework()
            .letters()
            .write(at.user("manager"), reference, "review-1", LetterKind.AGENCY, "police")
            .orElseThrow();

    assertThat(letter.toString()).contains("Return what you hold", "secure your records");
  }

  @Test
  void requires_access_to_the_case_and_is_logged(TestStore db) {
    DecidedCase decidedCase = decided(db);
    decidedCase.at().holds("head", "schools");
    assertEquals(Optional.empty(), letter(decidedCase, "head", LetterKind.REFERRER, ""));
    assertEquals(Optional.empty(), letter(decidedCase, "manager", LetterKind.AGENCY, "schools"));
    letter(decidedCase, "nurse", LetterKind.REFERRER, "");
    String id = db.caseId(decidedCase.reference());
    assertTrue(
        db.get(tx -> tx.requests().reads(db.here(), id, 1)).stream()
            .anyMatch(
                read ->
                    read.kind() == ReadKind.PAPER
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
                decidedCase.at().user("manager"),
                decidedCase.reference(),
                "review-1",
                LetterKind.NATIONAL,
                ""));
    assertTrue(
        Addressee.all(
                plain
                    .cases()
                    .view(decidedCase.at().user("manager"), decidedCase.reference())
                    .orElseThrow())
            .stream()
            .noneMatch(to -> to.kind() == LetterKind.NATIONAL));
  }
}
