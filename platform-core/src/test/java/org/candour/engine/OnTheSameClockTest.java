package org.candour.engine;

import static org.candour.engine.Dates.day;
import static org.candour.engine.Dates.on;
import static org.candour.engine.Story.extended;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.engine.progress.Due;
import org.candour.journal.Happening;
import org.candour.pathway.Anchor;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.Sequel;
import org.candour.pathway.Shape;
import org.candour.pathway.Silence;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.time.AtLeastBefore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Linked deadlines move together")
class OnTheSameClockTest {
  private static Story referred(Step... steps) {
    return Story.referred(Story.blank(Timings.framework(steps), "Mon 2 Mar 2026 9:00"), false);
  }

  @Nested
  class More_time_for_a_decision {
    private final Story given =
        referred(before(), decision(), answer(), outcome())
            .by(People.DIRECTOR)
            .does(extended("decide", "NS-H-51", "Mon 30 Mar 2026"));

    private static TimeLimit within(String rule, int days) {
      return Pathway.within(rule, Pathway.elapsed(days), Pathway.REFERRAL);
    }

    private static Step before() {
      return Pathway.duty("prepare", "Prepare", "NS-D-50", Pathway.MANAGER, Guard.none())
          .by(within("NS-H-49", 10))
          .step();
    }

    private static Step decision() {
      TimeLimit last = within("NS-H-51", 15);
      return new Step.Decision(
          "decide",
          "What follows",
          Rules.rule("NS-I-50", "The Director decides."),
          Guard.none(),
          List.of(
              within("NS-H-50", 12),
              new TimeLimit(
                  last.rule(),
                  last.shape(),
                  false,
                  Optional.of(
                      new TimeLimit.Extension(
                          Rules.rule("NS-H-59", "The Director may extend it."),
                          List.of(Pathway.DIRECTOR))))),
          Pathway.DIRECTOR,
          List.of(),
          List.of(Decisions.option("review"), Decisions.option("nothing")),
          Optional.empty(),
          false);
    }

    private static Step answer() {
      return new Step.Endorsement(
          "answer",
          "Scrutineer's answer",
          Rules.rule("NS-I-51", "The scrutineer answers."),
          Guard.none(),
          List.of(within("NS-H-52", 14)),
          new Owner.HolderOf("scrutineer", "the Independent Scrutineer"),
          List.of(),
          "decide",
          List.of(
              new EndorsementOutcome(
                  "agree", "Agrees", EndorsementOutcome.Effect.PASSES, Sequel.none(), Set.of())),
          Silence.WAITS);
    }

    private static Step outcome() {
      return Pathway.duty(
              "pass-on", "Pass it on", "NS-D-51", Pathway.MANAGER, Pathway.after("answer"))
          .by(within("NS-H-53", 16))
          .step();
    }

    @Test
    void is_as_many_working_days_more_for_its_other_limits_and_for_what_follows() {
      assertEquals(Optional.of(day("Mon 30 Mar 2026")), given.due("decide", "NS-H-51").day());
      assertEquals(Optional.of(day("Wed 25 Mar 2026")), given.due("decide", "NS-H-50").day());
      assertEquals(Optional.of(day("Fri 27 Mar 2026")), given.due("answer", "NS-H-52").day());
      assertEquals(Optional.of(day("Tue 31 Mar 2026")), given.due("pass-on", "NS-H-53").day());
      assertTrue(
          given
              .due("answer", "NS-H-52")
              .says()
              .startsWith(
                  "Moved to 27 March 2026, because “What follows” was given more time. Before that"
                      + " it was: 20 March 2026"));
    }

    @Test
    void is_none_for_what_comes_before_it() {
      assertEquals(Optional.of(day("Mon 16 Mar 2026")), given.due("prepare", "NS-H-49").day());
    }
  }

  @Nested
  class A_planned_day {
    private static Step copy() {
      return Pathway.duty("copy", "Copy sent", "NS-P-01", Pathway.DIRECTOR, Guard.none()).step();
    }

    private static Step publish() {
      return Pathway.duty("publish", "Publish", "NS-P-02", Pathway.DIRECTOR, Pathway.after("copy"))
          .by(
              Timings.limit(
                  "NS-H-30",
                  new Shape.NotBefore(
                      new AtLeastBefore(Pathway.elapsed(7)),
                      new Anchor.StepMet("copy", "the copy was sent"))))
          .step();
    }

    @Test
    void gives_a_last_day_to_what_has_to_come_so_long_before() {
      Story story = referred(copy(), publish());
      assertEquals(List.of(), story.step("copy").due());

      Story planned =
          story
              .by(People.DIRECTOR)
              .does(new Happening.DayPlanned("r1", "publish", on("Tue 14 Apr 2026")));
      Due due = planned.due("copy", "NS-H-30");
      assertEquals(Optional.of(day("Wed 1 Apr 2026")), due.day());
      assertEquals(Due.State.OPEN, due.state());
    }
  }

  @Nested
  class A_duty_that_the_referral_is {
    private final Story story = referred(form());

    private static Step form() {
      Step.Obligation form =
          Pathway.duty("form", "Form sent", "NS-F-50", Pathway.MANAGER, Guard.none())
              .by(Pathway.within("NS-H-54", Pathway.elapsed(1), Pathway.REFERRAL))
              .step();
      return new Step.Obligation(
          form.id(),
          form.name(),
          form.rule(),
          form.guard(),
          form.limits(),
          form.owner(),
          form.asks(),
          form.answers(),
          form.tells(),
          true,
          Set.of());
    }

    @Test
    void is_done_with_it() {
      assertEquals(Due.State.MET, story.due("form", "NS-H-54").state());
    }

    @Test
    void can_still_be_recorded_for_another_day_once() {
      Story recorded = story.on("Thu 5 Mar 2026 9:00").by(People.MANAGER).does(Story.done("form"));
      assertEquals(Due.State.MET_LATE, recorded.due("form", "NS-H-54").state());
      assertEquals(1, recorded.by(People.MANAGER).isRefused(Story.done("form")).size());
    }
  }
}
