package org.candour.engine.assessment;

import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.TestDates.day;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Months;
import org.candour.domain.time.Recurrence;
import org.candour.engine.CaseScenario;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.PeopleFixtures;
import org.candour.engine.TimeLimitFixtures;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A duty that recurs while a review is live")
class RecurringDeadlinesTest {
  private final CaseScenario monthly = story(false);
  private final CaseScenario rolling = story(true);

  private static CaseScenario story(boolean fromTheLast) {
    TimeLimitShape again =
        new TimeLimitShape.Again(
            new Recurrence(new Months(1, false), fromTheLast),
            PathwayFixtures.REFERRAL,
            Optional.of("sign-off"));
    return CaseScenario.referredWith(
        PathwayFixtures.duty(
                "meeting", "Panel met", "NS-D-01", PathwayFixtures.DIRECTOR, Guards.none())
            .by(TimeLimitFixtures.limit("NS-D-02", again))
            .step(),
        PathwayFixtures.duty(
                "sign-off", "Signed off", "NS-D-03", PathwayFixtures.DIRECTOR, Guards.none())
            .step());
  }

  private static List<StepDeadline> deadlines(Assessment at) {
    return CaseScenario.step(at, "meeting").due();
  }

  private static List<String> states(Assessment at) {
    return deadlines(at).stream().map(d -> d.state() + " " + d.day().orElseThrow()).toList();
  }

  @Nested
  class At_fixed_times {
    @Test
    void is_due_a_month_on_and_says_how_that_was_counted() {
      StepDeadline due = monthly.due("meeting", "NS-D-02");

      assertEquals(Optional.of(day("Thu 2 Apr 2026")), due.day());
      assertEquals(
          "2 April 2026: 1 month after 2 March 2026. Due every month, from: the referral was"
              + " received.",
          due.message());
    }

    @Test
    void once_done_shows_the_next_occurrence() {
      CaseScenario met =
          monthly.on("Wed 1 Apr 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("meeting"));

      assertEquals(List.of("OPEN 2026-05-02"), states(met.assessment()));
      assertTrue(met.due("meeting", "NS-D-02").message().startsWith("Up to date. Next due: 2 May"));
      assertEquals(List.of(), met.flagged(EntryFlag.Kind.LATE));
    }

    @Test
    void a_missed_occurrence_is_overdue_until_the_duty_is_done_and_then_stays_missed() {
      assertEquals(
          List.of("OVERDUE 2026-04-02", "MISSED 2026-05-02"),
          states(monthly.about("Tue 5 May 2026 9:00")));
      assertEquals(List.of("OVERDUE 2026-04-02"), states(monthly.about("Fri 3 Apr 2026 9:00")));
      CaseScenario since =
          monthly.on("Fri 3 Apr 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("meeting"));
      assertEquals(List.of("MISSED 2026-04-02", "OPEN 2026-06-02"), states(since.assessment()));
      assertEquals(1, since.flagged(EntryFlag.Kind.LATE).size());
    }

    @Test
    void a_past_occurrence_is_met_by_a_backdated_report() {
      CaseScenario reported =
          monthly
              .on("Fri 3 Apr 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(on("Thu 2 Apr 2026"), done("meeting"));

      assertEquals(List.of("OPEN 2026-05-02"), states(reported.assessment()));
    }

    @Test
    void ends_with_the_step_that_ends_it() {
      CaseScenario over =
          monthly.on("Tue 5 May 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("sign-off"));

      assertEquals(StepStatus.State.NOT_ASKED, over.step("meeting").state());
      assertEquals(List.of(), over.assessment().open().stream().map(StepDeadline::step).toList());
    }
  }

  @Nested
  class From_the_last_time {
    @Test
    void is_overdue_until_it_is_done_and_then_runs_from_that_day() {
      assertEquals(List.of("OVERDUE 2026-04-02"), states(rolling.about("Tue 5 May 2026 9:00")));
      CaseScenario late =
          rolling.on("Tue 5 May 2026 9:00").by(PeopleFixtures.DIRECTOR).does(done("meeting"));
      assertEquals(List.of("OPEN 2026-06-05"), states(late.assessment()));
      assertEquals(1, late.flagged(EntryFlag.Kind.LATE).size());
    }
  }
}
