package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.chairedBy;
import static org.candour.engine.CaseScenario.corrects;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.disagree;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.no;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.panel;
import static org.candour.engine.CaseScenario.settles;
import static org.candour.engine.CaseScenario.withdraws;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A correction replaces a value without revalidating anything")
class CorrectionTest {
  private static final long CASE = 1;
  private static final long FACTS = 2;
  private static final long REVIEW = 3;

  private final CaseScenario story = CaseScenario.referred().on("Tue 3 Mar 2026 9:00");

  private static Value moment(String day) {
    return new Value.Moment(on(day));
  }

  @Nested
  class Of_a_fact {
    @Test
    void moves_what_is_counted_from_it() {
      CaseScenario corrected =
          story
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "aware", moment("Wed 25 Feb 2026")));

      assertEquals(Optional.of(day("Wed 4 Mar 2026")), corrected.due("notice", "NS-H-01").day());
      assertEquals(FACTS, corrected.due("notice", "NS-H-01").anchorSequence());
    }

    @Test
    void leaves_the_other_facts_of_the_entry_as_they_were() {
      CaseScenario corrected =
          story.by(PeopleFixtures.MANAGER).does(corrects(FACTS, "abuse", no()));

      assertEquals(yes(), corrected.assessment().facts().of("child"));
      assertEquals(no(), corrected.assessment().facts().of("abuse"));
    }

    @Test
    void is_not_visible_as_of_an_earlier_time() {
      CaseScenario corrected =
          story
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "abuse", no()))
              .on("Wed 4 Mar 2026 9:00");

      assertEquals(yes(), corrected.asKnownAt("Mon 2 Mar 2026 12:00").facts().of("abuse"));
    }

    @Test
    void does_not_override_a_later_value() {
      CaseScenario corrected =
          story
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.fact("abuse", yes()))
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "abuse", no()));

      assertEquals(yes(), corrected.assessment().facts().of("abuse"));
    }

    @Test
    void must_have_the_type_of_the_fact() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(corrects(FACTS, "abuse", new Value.Text("perhaps"))),
          "“Abuse or neglect is known or suspected” must be yes, no or not known");
    }

    @Test
    void replaces_one_value_at_a_time() {
      JournalEvent two =
          new CorrectionEvent.Corrected(FACTS, "abuse", Map.of("abuse", no(), "died", yes()));

      List<Reason> refused = story.by(PeopleFixtures.MANAGER).isRefused(two);
      assertMessages(refused, "You can only correct one answer at a time.");
      assertEquals(Optional.of("Correct “The child died” separately."), refused.get(0).remedy());
    }

    @Test
    void must_state_the_correct_value() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(new CorrectionEvent.Corrected(FACTS, "abuse", Map.of())),
          "Enter the correct answer.");
    }

    @Test
    void leaves_the_entry_and_its_verdict_as_they_were() {
      JournalEntry before = story.caseFile().journal().get(1);
      CaseScenario corrected =
          story.by(PeopleFixtures.MANAGER).does(corrects(FACTS, "abuse", no()));

      assertEquals(before, corrected.caseFile().journal().get(1));
      assertEquals(1, corrected.caseFile().journal().get(2).verdict().criteria().size());
      assertEquals(
          story.caseFile().journal().get(2).verdict(),
          corrected.caseFile().journal().get(2).verdict());
    }
  }

  @Test
  void finds_its_entry_by_sequence_number_in_a_whole_or_filtered_journal() {
    Journal whole = story.caseFile().journal();
    Journal filtered =
        Journal.of(whole.stream().filter(entry -> entry.sequence() != CASE).toList());

    assertThat(whole.find(FACTS).map(KnownEntry::sequence)).contains(FACTS);
    assertThat(filtered.find(FACTS).map(KnownEntry::sequence)).contains(FACTS);
    assertThat(filtered.find(CASE)).isEmpty();
    assertThat(whole.find(0)).isEmpty();
    assertThat(whole.find(Long.MAX_VALUE)).isEmpty();
  }

  @Nested
  class Of_a_scrutineers_note {
    private final CaseScenario noted =
        story.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.challenge());
    private static final Map<String, Value> ANSWER =
        Map.of(ScrutinyEvent.ScrutinyNoted.TEXT, new Value.Text("They are asked now."));

    private final long note = noted.caseFile().journal().size();

    @Test
    void is_not_for_those_who_are_scrutinised() {
      for (String field :
          List.of(CorrectionEvent.Corrected.WITHDRAWN, CorrectionEvent.Corrected.HAPPENED)) {
        List<Reason> refused =
            noted
                .by(PeopleFixtures.MANAGER)
                .isRefused(
                    field.equals(CorrectionEvent.Corrected.WITHDRAWN)
                        ? withdraws(note)
                        : corrects(note, field, moment("Fri 27 Feb 2026")));
        assertMessages(refused, "Only the scrutineer who wrote this note can correct it.");
      }
    }

    @Test
    void cannot_erase_it_before_it_is_answered() {
      JournalEvent erased =
          new ErasureEvent.ValuesErased(
              List.of(new ErasureEvent.Erasure(note, ScrutinyEvent.ScrutinyNoted.TEXT, "v1")),
              Map.of("reason", new Value.Text("Tidy.")));
      String open = "This challenge from the scrutineer needs a response.";
      assertTrue(
          CaseScenario.messages(noted.by(PeopleFixtures.MANAGER).isRefused(erased)).contains(open));
      CaseScenario answered =
          noted.by(PeopleFixtures.MANAGER).does(new ScrutinyEvent.ChallengeAnswered(note, ANSWER));
      assertFalse(
          CaseScenario.messages(answered.by(PeopleFixtures.MANAGER).isRefused(erased))
              .contains(open));
    }

    @Test
    void is_for_the_scrutineer_who_made_it() {
      CaseScenario withdrawn = noted.by(PeopleFixtures.SCRUTINEER).does(withdraws(note));
      assertEquals(0, Challenges.countNotes(withdrawn.caseFile().journal()));
      assertEquals(1, Challenges.countNotes(noted.caseFile().journal()));
    }
  }

  @Nested
  class Of_when_it_happened {
    @Test
    void moves_every_clock_that_counts_from_it() {
      CaseScenario corrected =
          story
              .by(PeopleFixtures.MANAGER)
              .does(
                  corrects(REVIEW, CorrectionEvent.Corrected.HAPPENED, moment("Fri 27 Feb 2026")));

      assertEquals(Optional.of(day("Thu 12 Mar 2026")), corrected.due("returns", "NS-H-03").day());
      assertEquals(
          on("Fri 27 Feb 2026"), corrected.assessment().review("r1").orElseThrow().opened());
    }

    @Test
    void updates_lateness_but_leaves_the_flag_on_the_entry() {
      CaseScenario late =
          CaseScenario.referred()
              .on("Mon 9 Mar 2026 9:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(notified(yes()));
      CaseScenario corrected =
          late.by(PeopleFixtures.MANAGER)
              .does(corrects(4, CorrectionEvent.Corrected.HAPPENED, moment("Fri 6 Mar 2026")));

      assertEquals(StepDeadline.State.MET_LATE, late.due("notice", "NS-H-01").state());
      assertEquals(StepDeadline.State.MET, corrected.due("notice", "NS-H-01").state());
      assertEquals(1, corrected.caseFile().journal().get(3).verdict().marks().size());
    }

    @Test
    void is_never_to_the_future() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(
                  corrects(REVIEW, CorrectionEvent.Corrected.HAPPENED, moment("Wed 4 Mar 2026"))),
          "The date must not be in the future. You entered 4 March 2026.");
    }

    @Test
    void gives_a_date() {
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(
                  corrects(REVIEW, CorrectionEvent.Corrected.HAPPENED, new Value.NotKnown())),
          "Enter the date it happened.");
    }
  }

  @Nested
  class Of_what_never_happened {
    @Test
    void opens_again_what_was_recorded_as_done() {
      CaseScenario done = story.by(PeopleFixtures.DIRECTOR).does(notified(yes()));
      CaseScenario withdrawn = done.by(PeopleFixtures.DIRECTOR).does(withdraws(4));

      assertEquals(StepStatus.State.OPEN, withdrawn.step("notice").state());
      assertEquals(StepStatus.State.MET, done.step("notice").state());
      assertTrue(withdrawn.by(PeopleFixtures.DIRECTOR).does(notified(yes())).last().effective());
    }

    @Test
    void reverts_a_fact_to_its_previous_value() {
      CaseScenario caseScenario =
          story.by(PeopleFixtures.MANAGER).does(CaseScenario.fact("abuse", no()));

      assertEquals(
          yes(),
          caseScenario
              .by(PeopleFixtures.MANAGER)
              .does(withdraws(4))
              .assessment()
              .facts()
              .of("abuse"));
    }

    @Test
    void is_accepted_only_once() {
      CaseScenario withdrawn =
          story
              .by(PeopleFixtures.DIRECTOR)
              .does(notified(yes()))
              .by(PeopleFixtures.DIRECTOR)
              .does(withdraws(4));

      assertMessages(
          withdrawn.by(PeopleFixtures.DIRECTOR).isRefused(withdraws(4)),
          "That entry has already been withdrawn.");
    }

    @Test
    void is_not_the_opening_of_a_case_or_review_nor_a_correction() {
      String never = "You cannot withdraw a correction, or the entry that opened a case or review.";
      CaseScenario corrected =
          story.by(PeopleFixtures.MANAGER).does(corrects(FACTS, "abuse", no()));

      assertMessages(story.by(PeopleFixtures.MANAGER).isRefused(withdraws(CASE)), never);
      assertMessages(story.by(PeopleFixtures.MANAGER).isRefused(withdraws(REVIEW)), never);
      assertMessages(corrected.by(PeopleFixtures.MANAGER).isRefused(withdraws(4)), never);
    }

    @Test
    void clears_the_finding_of_a_report_that_should_not_be_there() {
      CaseScenario breach =
          CaseScenario.referred()
              .returned()
              .on("Wed 11 Mar 2026 14:00")
              .by(PeopleFixtures.MANAGER)
              .reports(on("Tue 10 Mar 2026"), decides("review", panel(PeopleFixtures.DIRECTOR)));

      assertEquals(1, breach.assessment().findings().size());
      assertEquals(
          List.of(),
          breach
              .by(PeopleFixtures.MANAGER)
              .does(withdraws(breach.last().sequence()))
              .assessment()
              .findings());
    }
  }

  @Nested
  class Is_made {
    @Test
    void by_who_recorded_it_or_the_business_unit() {
      assertMessages(
          story.by(PeopleFixtures.CLERK).isRefused(corrects(FACTS, "abuse", no())),
          "Only the person who recorded this entry, or the business unit, can correct it.");
      assertTrue(
          story.by(PeopleFixtures.OFFICER).does(corrects(FACTS, "abuse", no())).last().effective());
    }

    @Test
    void only_to_an_existing_entry_and_value() {
      assertMessages(
          story.by(PeopleFixtures.MANAGER).isRefused(corrects(99, "abuse", no())),
          "That entry is not in this case’s history.");
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(corrects(FACTS, "kind", new Value.Choice("fire"))),
          "That entry has no answer for “Kind of incident”.");
    }

    @Test
    void to_an_answer_only_with_a_value_the_question_accepts() {
      CaseScenario done = story.by(PeopleFixtures.DIRECTOR).does(notified(yes()));

      assertMessages(
          done.by(PeopleFixtures.DIRECTOR).isRefused(corrects(4, "checked", no())),
          "“Every agency was asked” has the answer no. Every agency is asked first.");
      assertMessages(
          story
              .by(PeopleFixtures.MANAGER)
              .isRefused(corrects(REVIEW, "summary", new Value.Text("  "))),
          "“What happened” has no answer.");
    }

    @Test
    void under_the_version_that_validated_the_corrected_entry() {
      CaseScenario june = story.on("Tue 2 Jun 2026 9:00");

      assertEquals(
          1,
          june.by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "abuse", no()))
              .last()
              .metadata()
              .framework());
    }
  }

  @Nested
  class After_a_decision {
    private final CaseScenario decided = CaseScenario.referred().decided("exercise");
    private final long sequence = decided.last().sequence();
    private final CaseScenario corrected =
        decided
            .on("Thu 12 Mar 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .does(corrects(FACTS, "died", yes()));

    @Test
    void the_decision_is_unchanged() {
      assertEquals(StepStatus.State.MET, corrected.step("what-next").state());
      assertEquals(Optional.of("exercise"), corrected.step("what-next").outcome());
    }

    @Test
    void it_says_that_it_would_not_have_been_valid_and_why() {
      Assessment.Attention finding = corrected.assessment().findings().get(0);

      assertEquals(sequence, finding.sequence());
      assertEquals(
          "This decision remains in effect, but it would not have been valid on the"
              + " information now recorded. “Learning exercise” cannot be chosen in this case,"
              + " because the following does not apply: the child is alive.",
          finding.reason().message());
      assertEquals("NS-I-03", finding.reason().rule().orElseThrow().id().value());
    }

    @Test
    void it_may_be_decided_anew_and_is_offered() {
      assertEquals(
          "What happens next: reconsider",
          corrected.offer(Offer.Act.DECIDE, "what-next").orElseThrow().label());
      assertTrue(decided.offer(Offer.Act.DECIDE, "what-next").isEmpty());

      CaseScenario anew =
          corrected
              .by(PeopleFixtures.MANAGER)
              .does(decides("review", chairedBy(PeopleFixtures.INSPECTOR, fullPanel())));
      assertEquals(Optional.of("review"), anew.step("what-next").outcome());
      assertEquals(List.of(), anew.assessment().findings());
    }

    @Test
    void nothing_needs_attention_if_it_would_still_have_been_valid() {
      CaseScenario other =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "abuse", new Value.NotKnown()));

      assertEquals(List.of(), other.assessment().findings());
    }

    @Test
    void it_needs_attention_if_another_post_should_have_chaired() {
      CaseScenario other =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "died", yes()));

      assertEquals(1, other.assessment().findings().size());
      assertTrue(other.assessment().findings().get(0).reason().message().contains("cannot chair"));
    }

    @Test
    void a_lawful_erasure_calls_no_decision_into_question() {
      CaseScenario erased =
          decided.by(PeopleFixtures.MANAGER).does(CaseScenario.fact("died", new Value.Erased()));

      assertEquals(List.of(), erased.assessment().findings());
    }

    @Test
    void a_decision_settled_by_escalation_is_rechecked_too() {
      CaseScenario settled =
          CaseScenario.referred()
              .returned()
              .on("Wed 11 Mar 2026 14:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(disagree())
              .by(PeopleFixtures.CHIEF)
              .does(settles("exercise"));

      assertEquals(
          settled.last().sequence(),
          settled
              .by(PeopleFixtures.MANAGER)
              .does(corrects(FACTS, "died", yes()))
              .assessment()
              .findings()
              .get(0)
              .sequence());
    }
  }

  @Nested
  class Of_attendance {
    private final CaseScenario decided = CaseScenario.referred().decided("review");

    private static JournalEvent attendance(Sitting really) {
      return new DecisionEvent.AttendanceCorrected("r1", "what-next", "panel", "m1", "i1", really);
    }

    private static Sitting without(Sitting sitting) {
      return sitting.voting(List.of());
    }

    @Test
    void of_another_meeting_changes_nothing_here() {
      JournalEvent elsewhere =
          new DecisionEvent.AttendanceCorrected(
              "r1", "what-next", "panel", "m2", "i1", panel(PeopleFixtures.DIRECTOR));

      assertMessages(
          decided.by(PeopleFixtures.MANAGER).isRefused(elsewhere),
          "Nothing was recorded in this case at that agenda item.");
    }

    @Test
    void leaves_a_finding_without_names_until_the_decision_is_made_again() {
      CaseScenario corrected =
          decided
              .by(PeopleFixtures.MANAGER)
              .does(attendance(without(panel(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE))));

      assertThat(corrected.assessment().findings())
          .map(Assessment.Attention::reason)
          .map(Reason::message)
          .isNotEmpty()
          .noneMatch(message -> message.contains(PeopleFixtures.INSPECTOR.value()));

      CaseScenario anew = corrected.by(PeopleFixtures.MANAGER).does(decides("review", fullPanel()));

      assertEquals(List.of(), anew.assessment().findings());
    }
  }

  @Test
  void of_a_decision_that_was_answered_takes_the_answer_with_it() {
    CaseScenario agreed =
        CaseScenario.referred()
            .decided("review")
            .by(PeopleFixtures.SCRUTINEER)
            .does(answers("scrutiny", "agree"));
    CaseScenario withdrawn =
        agreed.by(PeopleFixtures.MANAGER).does(withdraws(agreed.last().sequence() - 1));

    assertEquals(StepStatus.State.OPEN, withdrawn.step("what-next").state());
    assertEquals(StepStatus.State.WAITS, withdrawn.step("scrutiny").state());
    assertEquals(
        at("Mon 2 Mar 2026 9:00"), withdrawn.assessment().review("r1").orElseThrow().opened());
  }
}
