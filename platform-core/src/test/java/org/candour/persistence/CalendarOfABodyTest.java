package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Mode;
import org.candour.casework.Casework;
import org.candour.casework.closure.ReckonedAgain;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.store.DueRow;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.engine.progress.Due;
import org.candour.framework.Framework;
import org.candour.pathway.Anchor;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.time.At;
import org.candour.time.Before;
import org.candour.time.Counting;
import org.candour.time.WorkingDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A step is due five working days before a body's next meeting, whatever its agenda")
class CalendarOfABodyTest {
  private static final String PAPER = "paper";
  private static final At THURSDAY = new At(Instant.parse("2026-01-29T10:00:00Z"));
  private static final At WEEK_AFTER = new At(Instant.parse("2026-02-05T10:00:00Z"));

  private static Framework framework() {
    ReviewType rapid = Northshire.FIRST.reviews().get("rapid");
    Anchor next =
        new Anchor.NextMeeting(
            "board",
            new Anchor.Referral("the referral was received"),
            "the next meeting in the calendar of the Board",
            true);
    TimeLimit limit =
        new TimeLimit(
            rapid.rule(),
            new Shape.Within(new Before(new WorkingDays(5, Counting.RECEIPT_IS_DAY_0)), next),
            false,
            Optional.empty());
    List<Step> steps = new ArrayList<>(rapid.steps());
    steps.add(
        new Step.Obligation(
            PAPER,
            "Paper for the Board",
            rapid.rule(),
            Guard.none(),
            List.of(limit),
            new Owner.HolderOf("manager", "Manager"),
            List.of(),
            List.of(),
            List.of()));
    return Northshire.version(
        1,
        Northshire.FIRST.inForceFrom(),
        new ReviewType(
            rapid.id(),
            rapid.name(),
            rapid.concept(),
            rapid.rule(),
            rapid.onlyWhen(),
            rapid.tests(),
            rapid.referral(),
            steps));
  }

  /** A partnership that uses that policy. */
  private record Office(TestStore db, Policies policies) {
    static Office staffed(TestStore db) {
      Panel.appointed(db);
      return new Office(db, new Policies(new InventedTexts(framework())));
    }

    Casework casework() {
      return new Casework(db.store(), policies, () -> TestStore.NOW);
    }

    Who who() {
      return new Panel(db, TestStore.NOW).who("manager");
    }

    String refer() {
      Command.Refer referral =
          new Command.Refer(
              "rapid",
              "council",
              Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
              Map.of("summary", new Value.Text("A fall.")));
      return done(casework().cases().refer(who(), referral, Terms.now())).reference();
    }

    Optional<LocalDate> due(String reference) {
      return casework()
          .cases()
          .view(who(), reference)
          .orElseThrow()
          .assessment()
          .review("review-1")
          .flatMap(review -> review.step(PAPER))
          .flatMap(step -> step.due().stream().findFirst())
          .flatMap(Due::day);
    }

    /**
     * Recalculates deadlines based on an outdated calendar and returns the dates that the lists
     * then show.
     */
    List<Instant> listed() {
      ReckonedAgain again = new ReckonedAgain(db.store(), policies, () -> TestStore.NOW);
      List<String> cases = again.next(db.here(), "");
      cases.forEach(id -> again.reckon(db.here(), id));
      return cases.stream()
          .flatMap(id -> db.get(tx -> tx.dueDates().of(db.here(), id)).stream())
          .filter(row -> row.step().equals(PAPER))
          .map(DueRow::dueAt)
          .toList();
    }
  }

  @Test
  void and_moves_with_that_meeting_on_the_case_and_in_the_lists(TestStore db) {
    Office office = Office.staffed(db);
    String reference = office.refer();
    assertEquals(Optional.empty(), office.due(reference));
    assertEquals(List.of(), office.listed(), "nothing has changed since");

    String meeting =
        done(office
                .casework()
                .meetings()
                .call(office.who(), "board", THURSDAY, Mode.IN_ROOM, Terms.now()))
            .standing()
            .meeting();
    assertEquals(Optional.of(LocalDate.of(2026, 1, 22)), office.due(reference));
    assertEquals(List.of(Instant.parse("2026-01-23T00:00:00Z")), office.listed());

    done(
        office
            .casework()
            .meetings()
            .on(office.who(), "board", meeting, new Command.MoveMeeting(WEEK_AFTER), Terms.now()));
    assertEquals(Optional.of(LocalDate.of(2026, 1, 29)), office.due(reference));
    assertEquals(List.of(Instant.parse("2026-01-30T00:00:00Z")), office.listed());
    assertEquals(List.of(), office.listed(), "each once");
  }
}
