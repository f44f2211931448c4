package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.extended;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The panel sets the commissioning date, and its quorum is the council, the police and health. */
@DisplayName("A body's agreement without a meeting")
class MemberAgreementTest {
  private static final JournalEvent MORE = extended("commission", "NS-H-10", "Fri 27 Mar 2026");
  private static final JournalEvent AGREED = MemberAgreed.to((DeadlineExtended) MORE);

  private final CaseScenario decided = CaseScenario.referred().decided("review");

  @Test
  void is_not_given_by_a_single_member() {
    List<Reason> refused = decided.by(PeopleFixtures.DIRECTOR).isRefused(MORE);

    assertEquals(1, refused.size());
    assertEquals(Optional.of(Northshire.QUORUM), refused.get(0).rule());
  }

  @Test
  void is_given_once_a_quorum_has_agreed() {
    CaseScenario two =
        decided.by(PeopleFixtures.DIRECTOR).does(AGREED).by(PeopleFixtures.INSPECTOR).does(AGREED);

    assertEquals(1, two.by(PeopleFixtures.INSPECTOR).isRefused(MORE).size());
    assertMessages(
        two.by(PeopleFixtures.DIRECTOR).isRefused(AGREED), "You have already agreed to this.");
    CaseScenario all = two.by(PeopleFixtures.NURSE).does(AGREED, MORE);
    assertEquals(
        Optional.of(TestDates.day("Fri 27 Mar 2026")), all.due("commission", "NS-H-10").day());
    assertTrue(
        all.flagged(EntryFlag.Kind.NOTE).stream()
            .anyMatch(message -> message.startsWith("Agreed individually, without a meeting")));
  }

  @Test
  void counts_the_latest_response_of_each_member() {
    JournalEvent later =
        MemberAgreed.to((DeadlineExtended) extended("commission", "NS-H-10", "Tue 31 Mar 2026"));
    CaseScenario two =
        decided.by(PeopleFixtures.DIRECTOR).does(AGREED).by(PeopleFixtures.INSPECTOR).does(AGREED);
    CaseScenario changed =
        two.by(PeopleFixtures.INSPECTOR).does(later).by(PeopleFixtures.NURSE).does(AGREED);

    assertEquals(1, changed.by(PeopleFixtures.NURSE).isRefused(MORE).size());
    CaseScenario back = changed.by(PeopleFixtures.INSPECTOR).does(AGREED, MORE);
    assertEquals(
        Optional.of(TestDates.day("Fri 27 Mar 2026")), back.due("commission", "NS-H-10").day());
  }

  @Test
  void is_agreed_to_by_members_alone() {
    assertTrue(
        CaseScenario.messages(decided.by(PeopleFixtures.CHIEF).isRefused(AGREED))
            .get(0)
            .startsWith("Only members of"));
  }

  @Test
  void is_flagged_when_reported_by_the_business_unit() {
    CaseScenario reported =
        decided.by(PeopleFixtures.MANAGER).reports(TestDates.at("Wed 11 Mar 2026 14:00"), MORE);

    assertTrue(reported.last().effective());
    assertTrue(
        reported.flagged(EntryFlag.Kind.NOTE).stream()
            .anyMatch(
                message -> message.startsWith("Reported by the business unit, with no record")));
  }

  @Test
  void must_be_given_again_when_the_reasons_for_a_decision_change() {
    CaseScenario agreed =
        decided.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.answers("scrutiny", "agree"));
    long decision = agreed.step("what-next").sequence().orElseThrow();
    CaseScenario changed =
        agreed
            .by(PeopleFixtures.MANAGER)
            .does(
                new CorrectionEvent.Corrected(
                    decision, "reasons", Map.of("reasons", new Value.Text("It was not."))));

    assertEquals(
        List.of(
            "“Scrutineer's answer” was recorded before a change to the information behind"
                + " “What happens next”."),
        changed.assessment().findings().stream().map(f -> f.reason().message()).toList());
    CaseScenario again =
        changed.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.answers("scrutiny", "challenge"));
    assertEquals(List.of(), again.assessment().findings());
    assertEquals(
        org.candour.engine.assessment.StepStatus.State.RETURNED, again.step("what-next").state());
  }

  @Test
  void is_not_given_once_the_time_is_over() {
    CaseScenario late = CaseScenario.referred().asked().on("Wed 25 Mar 2026 9:00");

    assertMessages(
        late.by(PeopleFixtures.DIRECTOR)
            .isRefused(extended("returns", "NS-H-03", "Fri 27 Mar 2026")),
        "The deadline for “Return what you hold” passed on 13 March 2026. It can only"
            + " be extended before it passes.");
  }

  @Test
  void stands_when_an_erased_name_is_removed_from_the_reasons() {
    CaseScenario agreed =
        decided.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.answers("scrutiny", "agree"));
    long decision = agreed.step("what-next").sequence().orElseThrow();
    EntryMetadata last = agreed.last().metadata();
    JournalEntry redaction =
        new JournalEntry(
            agreed.last().subject(),
            agreed.last().sequence() + 1,
            new EntryMetadata(
                last.happened(),
                last.recorded(),
                Actor.SERVICE,
                last.basis(),
                last.framework(),
                last.calendar()),
            new CorrectionEvent.Corrected(
                decision,
                "reasons",
                Map.of("reasons", new Value.Text(Value.Erased.MARKER + " fell."))),
            Verdict.plain());
    CaseFile file = agreed.caseFile();

    Assessment after =
        Engine.assess(
            file.withJournal(file.journal().plus(List.of(redaction))),
            last.recorded(),
            last.recorded());

    assertEquals(List.of(), after.findings());
  }
}
