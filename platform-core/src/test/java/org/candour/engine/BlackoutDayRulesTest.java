package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.MonthDay;
import java.util.List;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.BlackoutDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Blackout days")
class BlackoutDayRulesTest {
  private final CaseScenario story =
      CaseScenario.referredWith(
          PathwayFixtures.duty(
                  "visit", "Family seen", "NS-D-01", PathwayFixtures.DIRECTOR, Guards.none())
              .by(
                  TimeLimitFixtures.limit(
                      "NS-D-02",
                      new TimeLimitShape.NotNear(
                          PathwayFixtures.elapsed(2),
                          new DeadlineAnchor.FactDate("aware", "awareness"),
                          false)),
                  TimeLimitFixtures.limit(
                      "NS-D-03",
                      new TimeLimitShape.NotBetween(
                          new BlackoutDays.EachYear(MonthDay.of(12, 20), MonthDay.of(1, 2)))))
              .step());

  private static JournalEvent planned(String day) {
    return new ProgressEvent.StepDatePlanned("r1", "visit", on(day));
  }

  @Test
  void around_an_event_include_both_end_dates() {
    assertMessages(
        story.by(PeopleFixtures.DIRECTOR).isRefused(done("visit")),
        "“Family seen” cannot be on 2 March 2026: not from 25 February 2026 to 3 March"
            + " 2026, within 2 working days of 27 February 2026.");
    assertEquals(1, story.by(PeopleFixtures.DIRECTOR).isRefused(planned("Tue 3 Mar 2026")).size());
    assertTrue(
        story.by(PeopleFixtures.DIRECTOR).does(planned("Wed 4 Mar 2026")).last().effective());
  }

  @Test
  void are_flagged_when_a_correction_moves_a_step_onto_one() {
    CaseScenario done =
        story.on("Wed 4 Mar 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("visit"));
    CaseScenario corrected =
        done.on("Thu 5 Mar 2026 9:00")
            .by(PeopleFixtures.DIRECTOR)
            .does(
                CaseScenario.corrects(
                    done.last().sequence(), "happened", new Value.Moment(on("Tue 3 Mar 2026"))));
    assertTrue(corrected.last().verdict().effective());
    assertEquals(
        List.of(
            "Corrected to a date that the procedure does not allow. “Family seen” cannot"
                + " be on 3 March 2026: not from 25 February 2026 to 3 March 2026, within 2"
                + " working days of 27 February 2026."),
        corrected.last().verdict().marks().stream().map(EntryFlag::says).toList());
    CaseScenario allowed =
        done.on("Fri 6 Mar 2026 9:00")
            .by(PeopleFixtures.DIRECTOR)
            .does(
                CaseScenario.corrects(
                    done.last().sequence(), "happened", new Value.Moment(on("Thu 5 Mar 2026"))));
    assertEquals(List.of(), allowed.last().verdict().marks());
  }

  @Test
  void are_not_flagged_when_the_date_a_plan_was_made_is_corrected() {
    CaseScenario planned = story.by(PeopleFixtures.DIRECTOR).does(planned("Fri 6 Mar 2026"));
    CaseScenario corrected =
        planned
            .on("Mon 2 Mar 2026 12:00")
            .by(PeopleFixtures.DIRECTOR)
            .does(
                CaseScenario.corrects(
                    planned.last().sequence(), "happened", new Value.Moment(on("Mon 2 Mar 2026"))));
    assertEquals(List.of(), corrected.last().verdict().marks());
  }

  @Test
  void move_when_the_event_turns_out_to_have_been_on_another_day() {
    CaseScenario known =
        story
            .by(PeopleFixtures.MANAGER)
            .does(fact("aware", new Value.Moment(on("Fri 6 Feb 2026"))));

    assertTrue(known.by(PeopleFixtures.DIRECTOR).does(done("visit")).last().effective());
  }
}
