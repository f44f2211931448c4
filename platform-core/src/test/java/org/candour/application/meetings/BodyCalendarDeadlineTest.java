package org.candour.application.meetings;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.DueRow;
import org.candour.application.policy.calendar.DeadlineRecalculator;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ReviewTypeFixture;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.BackwardLimit;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.DutyBuilder;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.summary.ReviewSummary;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnDatabase
@DisplayName("A step is due five working days before a body's next meeting, whatever its agenda")
class BodyCalendarDeadlineTest {
  private static final String PAPER = "paper";
  private static final AtInstant THURSDAY = new AtInstant(Instant.parse("2026-01-29T10:00:00Z"));
  private static final AtInstant WEEK_AFTER = new AtInstant(Instant.parse("2026-02-05T10:00:00Z"));

  private static Framework framework(String body) {
    ReviewType rapid = Northshire.FIRST.reviews().get("rapid");
    DeadlineAnchor next =
        new DeadlineAnchor.NextMeeting(
            body,
            new DeadlineAnchor.Referral("the referral was received"),
            "the next meeting in the calendar of the Board",
            true);
    TimeLimit limit =
        new TimeLimit(
            rapid.rule(),
            new TimeLimitShape.Within(
                new BackwardLimit(new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0)), next),
            false,
            Optional.empty());
    List<Step> steps = new ArrayList<>(rapid.steps());
    steps.add(
        new DutyBuilder(
                PAPER,
                "Paper for the Board",
                rapid.rule(),
                new Owner.HolderOf("manager", "Manager"),
                Guards.none())
            .by(limit)
            .step());
    return Northshire.version(
        1,
        Northshire.FIRST.inForceFrom(),
        ReviewTypeFixture.of(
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
  private record Office(TestStore db, ReferenceDataCache cache) {
    static Office staffed(TestStore db) {
      return staffed(db, "board");
    }

    static Office staffed(TestStore db, String body) {
      PanelFixture.appointed(db);
      return new Office(db, TestStore.newCache(framework(body)));
    }

    void bookPanel(int minute, AtInstant starts, String... references) {
      var booking = new NewMeetingCommand.CallMeeting("panel", starts, MeetingMode.IN_ROOM);
      var items = Stream.of(references).map(Commands::listItem).toList();
      Casework then =
          new Casework(db.store(), cache, () -> TestStore.NOW.plusSeconds(60L * minute));
      done(then.meetings().call(user(), booking, items, Commands.because("Agreed by the chair.")));
    }

    Casework casework() {
      return new Casework(db.store(), cache, () -> TestStore.NOW);
    }

    TenantUser user() {
      return new PanelFixture(db, TestStore.NOW).user("manager");
    }

    String refer() {
      return done(casework()
              .cases()
              .refer(user(), PanelFixture.referral("council"), CommandOptions.now()))
          .reference();
    }

    Optional<LocalDate> due(String reference) {
      return new Casework(db.store(), cache, () -> TestStore.NOW.plusSeconds(600))
          .cases()
          .view(user(), reference)
          .orElseThrow()
          .assessment()
          .review("review-1")
          .flatMap(review -> review.step(PAPER))
          .flatMap(step -> step.due().stream().findFirst())
          .flatMap(StepDeadline::day);
    }

    /**
     * Recalculates deadlines based on an outdated calendar and returns the dates that the lists
     * then show.
     */
    List<Instant> listed() {
      DeadlineRecalculator again = new DeadlineRecalculator(db.store(), cache, () -> TestStore.NOW);
      List<String> cases = again.next(db.here(), "");
      cases.forEach(id -> again.recalculate(db.here(), id));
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
                .call(office.user(), "board", THURSDAY, MeetingMode.IN_ROOM, CommandOptions.now()))
            .status()
            .meeting();
    assertEquals(Optional.of(LocalDate.of(2026, 1, 22)), office.due(reference));
    assertEquals(List.of(Instant.parse("2026-01-23T00:00:00Z")), office.listed());

    done(
        office
            .casework()
            .meetings()
            .execute(
                office.user(),
                "board",
                meeting,
                new ScheduleCommand.RescheduleMeeting(WEEK_AFTER),
                CommandOptions.now()));
    assertEquals(Optional.of(LocalDate.of(2026, 1, 29)), office.due(reference));
    assertEquals(List.of(Instant.parse("2026-01-30T00:00:00Z")), office.listed());
    assertEquals(List.of(), office.listed(), "each once");
  }

  @Test
  void and_moves_in_the_figures_once_the_case_is_closed(TestStore db) {
    Office office = Office.staffed(db);
    String reference = office.refer();
    String meeting =
        done(office
                .casework()
                .meetings()
                .call(
                    office.user(),
                    "board",
                    new AtInstant(PanelFixture.TEN),
                    MeetingMode.IN_ROOM,
                    CommandOptions.now()))
            .status()
            .meeting();
    for (CaseCommand command :
        List.<CaseCommand>of(
            Commands.doStep(PAPER),
            new ReviewCommand.PassOn(
                "Eastshire", Optional.empty(), LondonTime.dayOf(TestStore.NOW)))) {
      done(
          office
              .casework()
              .cases()
              .execute(office.user(), reference, command, CommandOptions.now()));
    }
    assertEquals(1, missedDeadlines(office));

    done(
        office
            .casework()
            .meetings()
            .execute(
                office.user(),
                "board",
                meeting,
                new ScheduleCommand.RescheduleMeeting(WEEK_AFTER),
                CommandOptions.now()));

    assertEquals(0, missedDeadlines(office));
  }

  @Test
  void but_not_a_meeting_added_for_others_after_the_case_was_listed(TestStore db) {
    Office office = Office.staffed(db, "panel");
    String waiting = office.refer();
    String urgent = office.refer();
    String skipping = office.refer();

    office.bookPanel(1, WEEK_AFTER, waiting, urgent);
    office.bookPanel(2, THURSDAY, urgent);
    office.bookPanel(3, WEEK_AFTER, skipping);

    assertEquals(Optional.of(LocalDate.of(2026, 1, 29)), office.due(waiting));
    assertEquals(Optional.of(LocalDate.of(2026, 1, 22)), office.due(urgent));
    assertEquals(Optional.of(LocalDate.of(2026, 1, 22)), office.due(skipping));
  }

  private static int missedDeadlines(Office office) {
    return new QueryRunner(office.db().store(), office.cache(), () -> TestStore.NOW)
        .read(
            office.user(),
            request -> new ReviewSummaryQuery(request).read().includingConflicts().get(0))
        .flatMap(ReviewSummary::conduct)
        .orElseThrow()
        .count(ReviewFigures.Concern.LATE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void and_stays_if_the_meeting_is_put_off_after_its_day(boolean cancelled, TestStore db) {
    Office office = Office.staffed(db);
    String reference = office.refer();
    String meeting =
        done(office
                .casework()
                .meetings()
                .call(office.user(), "board", THURSDAY, MeetingMode.IN_ROOM, CommandOptions.now()))
            .status()
            .meeting();

    done(
        new Casework(db.store(), office.cache(), () -> Instant.parse("2026-01-30T10:00:00Z"))
            .meetings()
            .execute(
                office.user(),
                "board",
                meeting,
                cancelled
                    ? new ScheduleCommand.CancelMeeting("No one came.")
                    : new ScheduleCommand.RescheduleMeeting(WEEK_AFTER),
                CommandOptions.now()));

    assertEquals(Optional.of(LocalDate.of(2026, 1, 22)), office.due(reference));
  }
}
