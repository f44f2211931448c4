package org.candour.engine;

import static org.candour.engine.Story.decides;
import static org.candour.engine.Story.fullPanel;
import static org.candour.engine.Story.panel;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.progress.StepStanding.State;
import org.candour.journal.Happening;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.RecordAnswered.Answer;
import org.candour.journal.Mark;
import org.candour.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The council's director chairs the panel, and the nurse from health is a member. */
@DisplayName("Recording a decision is separate from making it")
class SaidOfAMeetingTest {
  private final Story ready = Story.referred().returned().on("Wed 11 Mar 2026 14:00");
  private final Story byANurse = ready.by(People.NURSE).does(decides("review", fullPanel()));
  private final long place = byANurse.last().place();

  private Happening says(Answer answer) {
    return new RecordAnswered(place, answer, Map.of());
  }

  private boolean asked(Story story) {
    return Engine.toConfirm(story.caseFile().journal()).stream()
        .anyMatch(one -> one.place() == place);
  }

  private static List<String> findings(Story story) {
    return story.stands().findings().stream().map(f -> f.reason().says()).toList();
  }

  @Nested
  class What_a_member_records {
    @Test
    void waits_and_says_so() {
      assertFalse(byANurse.last().effective());
      assertEquals(State.OPEN, byANurse.step("what-next").state());
      assertEquals(
          List.of(
              "A member recorded this of a meeting. It counts once whoever chaired the meeting, or"
                  + " the business unit, has confirmed it."),
          findings(byANurse));
    }

    @Test
    void counts_from_the_day_of_the_meeting_once_it_is_confirmed() {
      for (var who : List.of(People.DIRECTOR, People.MANAGER)) {
        Story confirmed = byANurse.on("Fri 13 Mar 2026 9:00").by(who).does(says(Answer.CONFIRMED));

        assertEquals(State.MET, confirmed.step("what-next").state());
        assertEquals(Optional.of(place), confirmed.step("what-next").place());
        assertEquals(
            Dates.day("Wed 11 Mar 2026"), confirmed.step("what-next").met().orElseThrow().day());
        assertEquals(List.of(), findings(confirmed));
      }
    }

    @Test
    void is_confirmed_by_nobody_for_themself_and_by_no_other_member() {
      assertEquals(
          List.of("You recorded this yourself, so somebody else has to confirm it."),
          Story.says(byANurse.by(People.NURSE).isRefused(says(Answer.CONFIRMED))));
      assertEquals(
          List.of("This is confirmed by whoever chaired the meeting, or by the business unit."),
          Story.says(byANurse.by(People.INSPECTOR).isRefused(says(Answer.CONFIRMED))));
    }

    @Test
    void is_shown_with_what_others_say_of_it() {
      Story denied = byANurse.by(People.INSPECTOR).does(says(Answer.NOT_THERE));

      assertEquals(2, findings(denied).size());
      assertTrue(findings(denied).get(1).endsWith("that they were not there."));
    }

    @Test
    void is_confirmed_with_a_note_of_a_challenge_that_is_open() {
      Story challenged =
          byANurse
              .by(People.SCRUTINEER)
              .does(
                  new Happening.ScrutinyNoted(
                      Happening.ScrutinyNoted.Note.CHALLENGE,
                      Map.of(Happening.ScrutinyNoted.TEXT, new Value.Text("Why?"))));
      Story confirmed = challenged.by(People.MANAGER).does(says(Answer.CONFIRMED));

      assertTrue(
          confirmed
              .marked(Mark.Kind.NOTE)
              .contains(
                  "A challenge of the scrutineer had not been answered when this was confirmed."));
    }

    @Test
    void waits_again_once_its_confirmation_is_withdrawn() {
      Story confirmed = byANurse.by(People.MANAGER).does(says(Answer.CONFIRMED));
      Story again = confirmed.by(People.MANAGER).does(Story.withdraws(confirmed.last().place()));

      assertEquals(State.OPEN, again.step("what-next").state());
      again.by(People.DIRECTOR).does(says(Answer.CONFIRMED));
    }

    @Test
    void is_confirmed_once() {
      Story confirmed = byANurse.by(People.DIRECTOR).does(says(Answer.CONFIRMED));

      assertEquals(
          List.of("This counts already."),
          Story.says(confirmed.by(People.MANAGER).isRefused(says(Answer.CONFIRMED))));
    }

    @Test
    void is_not_confirmed_where_the_meeting_turned_out_not_quorate() {
      Story corrected =
          byANurse
              .by(People.MANAGER)
              .does(
                  new Happening.AttendanceCorrected(
                      "r1",
                      "what-next",
                      fullPanel().body(),
                      fullPanel().meeting(),
                      fullPanel().item(),
                      panel(People.DIRECTOR, People.NURSE)));

      List<Reason> refused = corrected.by(People.MANAGER).isRefused(says(Answer.CONFIRMED));

      assertTrue(refused.get(0).says().contains("Not quorate"), () -> Story.says(refused) + "");
    }

    @Test
    void is_not_confirmed_once_it_was_decided_otherwise() {
      Story otherwise = byANurse.by(People.MANAGER).does(decides("exercise", fullPanel()));

      assertEquals(List.of(), findings(otherwise));
      assertTrue(asked(byANurse) && !asked(otherwise));
      assertTrue(
          Story.says(otherwise.by(People.DIRECTOR).isRefused(says(Answer.CONFIRMED)))
              .get(0)
              .startsWith("“What happens next” has already been decided"));
    }
  }

  @Nested
  class Whoever_is_recorded_as_present {
    private final Story decided = ready.by(People.MANAGER).does(decides("review", fullPanel()));

    @Test
    void says_that_they_were_not_there_and_it_stands_with_the_decision() {
      Story disputed = decided.by(People.INSPECTOR).does(says(Answer.NOT_THERE));

      assertEquals(State.MET, disputed.step("what-next").state());
      assertEquals(
          List.of(
              "One person who is recorded as having been at this meeting says that they were not"
                  + " there."),
          findings(disputed));
      assertEquals(List.of(), findings(disputed.by(People.INSPECTOR).does(says(Answer.RIGHT))));
    }

    @Test
    void says_it_alone() {
      assertEquals(
          List.of("You are not recorded as having been at that meeting."),
          Story.says(decided.by(People.HEAD).isRefused(says(Answer.VOTED_OTHERWISE))));
      assertEquals(
          List.of("What somebody said for themself is corrected only by that person."),
          Story.says(
              decided
                  .by(People.INSPECTOR)
                  .does(says(Answer.NOT_THERE))
                  .by(People.MANAGER)
                  .isRefused(Story.withdraws(place + 1))));
    }
  }
}
