package org.candour.engine;

import static org.candour.engine.Dates.at;
import static org.candour.engine.Dates.day;
import static org.candour.engine.Story.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.appointment.Appointments;
import org.candour.criteria.Value;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Assessment.ToLookAt;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.Closed;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.journal.Happening;
import org.candour.pathway.Guard;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;
import org.candour.time.Months;
import org.candour.time.Recurrence;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("When no work remains, or a duty has no owner")
class WhenNothingIsLeftTest {
  private static final String BEGINS = "Mon 2 Mar 2026 9:00";

  private static Step simple(String id) {
    return Pathway.duty(id, "Do " + id, "X-" + id, Pathway.MANAGER, Guard.none()).step();
  }

  private static Step monthly() {
    Shape again =
        new Shape.Again(
            new Recurrence(new Months(1, false), false), Pathway.REFERRAL, Optional.empty());
    return Pathway.duty("news", "Tell the family", "X-news", Pathway.MANAGER, Guard.none())
        .by(Timings.limit("X-again", again))
        .step();
  }

  private static Story of(Step... steps) {
    return Story.referred(
        Story.blank(
            Northshire.version(
                1, day("Thu 1 Jan 2026"), Pathway.with(Pathway.rapidReview(10), List.of(steps))),
            BEGINS),
        false);
  }

  private static Optional<Closed> ended(Story story) {
    return story.stands().reviews().get(0).ended();
  }

  @Nested
  class A_review {
    private final Story first =
        of(simple("a"), simple("b"), monthly())
            .on("Tue 3 Mar 2026 9:00")
            .by(People.MANAGER)
            .does(done("b"));
    private final Story both = first.on("Wed 4 Mar 2026 9:00").by(People.MANAGER).does(done("a"));

    @Test
    void ends_with_the_last_of_its_steps_and_with_it_what_comes_round() {
      assertEquals(Optional.empty(), ended(first));
      assertEquals(StepStanding.State.OPEN, first.step("news").state());
      assertEquals(Optional.of("Do a"), ended(both).map(its -> its.by().name()));
      assertEquals(Optional.of(at("Wed 4 Mar 2026 9:00")), ended(both).map(Closed::when));
      assertEquals(StepStanding.State.NOT_ASKED, both.step("news").state());
      assertEquals(List.of(), both.stands().open());
    }

    @Test
    void counts_as_ended_in_the_figures() {
      assertEquals(
          Map.of(ReviewFigures.Stage.ENDED, 2L),
          Engine.figures(both.caseFile(), both.now().instant()).get(0).days());
    }

    @Test
    void goes_on_when_something_is_open_again() {
      Story again = both.by(People.MANAGER).does(Story.withdraws(both.last().place()));
      assertEquals(Optional.empty(), ended(again));
      assertEquals(StepStanding.State.OPEN, again.step("news").state());
      assertEquals(Optional.empty(), both.stands().reviews().get(0).closed());
    }
  }

  @Nested
  class A_duty_of_a_post_that_nobody_holds {
    private Assessment without(PersonId gone) {
      CaseFile all = Story.referred().caseFile();
      Appointments left =
          new Appointments(
              new ArrayList<>(
                  all.appointments().all().stream()
                      .filter(a -> !a.person().equals(gone))
                      .toList()));
      return Engine.assess(
          new CaseFile(all.subject(), all.journal(), all.frameworks(), all.calendar(), left),
          at(BEGINS).instant(),
          at(BEGINS).instant());
    }

    @Test
    void says_so() {
      assertEquals(
          Optional.of("Nobody holds this post"),
          Story.due(without(People.DIRECTOR), "notice", "NS-H-01").nobody());
      assertEquals(
          Optional.empty(), Story.due(without(People.NURSE), "notice", "NS-H-01").nobody());
    }
  }

  @Nested
  class Lateness {
    private static Optional<String> late(String done, String step, String rule) {
      Assessment now = Story.referred().about(done);
      Due due = Story.due(now, step, rule);
      return due.late(now.about());
    }

    @Test
    void is_said_in_the_unit_of_the_limit() {
      // five working days from Friday 27 February: due on Friday 6 March
      assertEquals(Optional.empty(), late("Fri 6 Mar 2026 23:00", "notice", "NS-H-01"));
      assertEquals(
          Optional.of("less than 1 working day"), late("Sun 8 Mar 2026 9:00", "notice", "NS-H-01"));
      assertEquals(Optional.of("1 working day"), late("Mon 9 Mar 2026 9:00", "notice", "NS-H-01"));
      assertEquals(
          Optional.of("6 working days"), late("Mon 16 Mar 2026 9:00", "notice", "NS-H-01"));
      // 24 hours from Monday at 9am
      assertEquals(Optional.of("2 hours"), late("Tue 3 Mar 2026 11:01", "request", "NS-H-02"));
      assertEquals(Optional.of("10 days"), late("Fri 13 Mar 2026 9:01", "request", "NS-H-02"));
    }

    @Test
    void stays_as_it_was_once_it_is_done() {
      Story done =
          Story.referred()
              .on("Mon 9 Mar 2026 9:00")
              .by(People.DIRECTOR)
              .does(Story.notified(Story.yes()));
      assertEquals(
          Optional.of("1 working day"),
          done.due("notice", "NS-H-01").late(at("Wed 1 Apr 2026 9:00").instant()));
    }
  }

  @Nested
  class A_referral_without_effect {
    private final Story reported =
        Story.blank(BEGINS)
            .by(People.MANAGER)
            .reports(
                at(BEGINS),
                new Happening.CaseOpened("NS-2"),
                new Happening.FactsRecorded(
                    Map.of("child", Story.yes(), "died", Story.yes(), "abuse", Story.yes())),
                new Happening.ReviewOpened("r1", "rapid", "police", Map.of()));

    @Test
    void is_for_the_business_unit_to_look_at() {
      assertEquals(List.of(), reported.stands().reviews());
      assertEquals(
          List.of(3L), reported.stands().toLookAt().stream().map(ToLookAt::place).toList());
      assertEquals(true, reported.stands().toLookAt().get(0).referral());
    }

    @Test
    void until_it_was_made_anew_with_effect() {
      Story anew =
          reported
              .by(People.MANAGER)
              .does(
                  new Happening.ReviewOpened(
                      "r2", "rapid", "police", Map.of("summary", new Value.Text("A fall."))));
      assertEquals(List.of(), anew.stands().toLookAt());
      assertEquals(List.of(), anew.stands().findings());
    }

    @Test
    void or_until_the_case_is_closed_as_a_mistake() {
      Story closed =
          reported
              .by(People.MANAGER)
              .does(
                  new Happening.CaseSetAside(
                      Optional.empty(), Map.of("reason", new Value.Text("Sent twice."))));
      assertEquals(List.of(), closed.stands().toLookAt());
    }
  }
}
