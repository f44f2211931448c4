package org.candour.application.policy.calendar;

import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.StoredFramework;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.Northshire;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.calendar.Closure.State;
import org.candour.engine.calendar.MovedDate.Change;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When a partnership closes a day")
class ClosureDaysTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);

  /** A partnership with its people, at a fixed time. */
  private record Office(TestStore db, Instant now, ReferenceDataCache cache)
      implements CaseworkFixture {
    static Office staffed(TestStore db) {
      Office at =
          new Office(db, TestStore.NOW, TestStore.newCache(NominatedGroupFixture.FRAMEWORK));
      db.appointFirst(
          at.cache, at::now, "Ann Carter", appointment("ann", new HoldsPost("manager")));
      at.knows("ben", new HoldsPost("manager"));
      at.knows("dan", new HoldsPost("director"));
      at.knows("officer", new WorksFor("council"));
      return at;
    }

    static AppointmentCommand.Appoint appointment(String person, Holding holding) {
      return Commands.appoint(new PersonId(person), "council", holding, TODAY);
    }

    void knows(String person, Holding holding) {
      for (PeopleCommand command :
          List.of(
              new PersonCommand.NamePerson(new PersonId(person), person),
              appointment(person, holding))) {
        done(casework().people().execute(user("ann"), command, CommandOptions.now()));
      }
    }

    Office later(int days) {
      return new Office(db, now.plus(Duration.ofDays(days)), cache);
    }

    @Override
    public Casework casework() {
      return new Casework(db.store(), cache, () -> now);
    }

    String refer() {
      return refer("ann", PanelFixture.referral("council"));
    }

    ClosureImpact forecast(LocalDate from, LocalDate until) {
      return done(casework().closures().forecastImpact(user("ann"), closing(from, until)));
    }

    ClosureView does(String person, CalendarCommand command) {
      return done(casework().closures().execute(user(person), command, CommandOptions.now()));
    }

    /** Recalculates every open case whose deadlines are not based on the current calendar. */
    int recalculate() {
      DeadlineRecalculator again = new DeadlineRecalculator(db.store(), cache, () -> now);
      int cases = 0;
      List<String> next = again.next(db.here(), "");
      while (!next.isEmpty()) {
        for (String id : next) {
          assertTrue(again.recalculate(db.here(), id));
          cases++;
        }
        next = again.next(db.here(), next.get(next.size() - 1));
      }
      return cases;
    }

    /** Returns the deadline rows of all open cases, as the lists read them. */
    Set<String> rows() {
      return db.get(
          tx -> {
            Set<String> rows = new HashSet<>();
            for (CaseRow row : tx.cases().openAfter(db.here(), "", 500)) {
              for (DueRow due : tx.dueDates().of(db.here(), row.id())) {
                rows.add(line(row.reference(), due));
              }
            }
            return rows;
          });
    }

    private static String line(String reference, DueRow due) {
      return String.join(
          " ", reference, due.step(), due.rule(), due.responsibleParty(), due.dueAt().toString());
    }

    private static String line(String reference, StepDeadline due) {
      return String.join(
          " ",
          reference,
          due.step(),
          due.rule().id().value(),
          due.responsibleParty(),
          due.dueBefore().orElseThrow().toString());
    }

    /** Returns the rows expected after applying exactly the forecast changes. */
    static Set<String> after(Set<String> rows, ClosureImpact impact) {
      Set<String> all = new HashSet<>(rows);
      for (ClosureImpact.Moved moved : impact.moved()) {
        moved
            .date()
            .before()
            .ifPresent(due -> assertTrue(all.remove(line(moved.reference(), due))));
        moved.date().after().ifPresent(due -> all.add(line(moved.reference(), due)));
      }
      return all;
    }
  }

  private static CalendarCommand.CloseDays closing(LocalDate from, LocalDate until) {
    return new CalendarCommand.CloseDays(from, until, "Staff training");
  }

  @Test
  void the_forecast_matches_the_result_for_every_case(TestStore db) {
    Office first = Office.staffed(db);
    for (int day = 0; day < 12; day++) {
      first.later(day).refer();
    }
    Office at = first.later(12);
    at.recalculate();
    Set<String> before = at.rows();
    LocalDate closed = TODAY.plusDays(22);
    ClosureImpact impact = at.forecast(closed, closed.plusDays(1));
    assertEquals(12, impact.cases());
    assertFalse(impact.moved().isEmpty());
    assertTrue(impact.affectedCases() < 12, "some were due before");
    assertEquals(before, at.rows(), "nothing is stored by looking");
    assertEquals(0, at.recalculate());
    at.does("ann", closing(closed, closed.plusDays(1)));
    assertEquals(before, at.rows());
    assertEquals(12, at.recalculate());
    assertEquals(Office.after(before, impact), at.rows());
    assertEquals(0, at.recalculate(), "each once");
    String moved = impact.moved().get(0).reference();
    assertTrue(
        at.view("ann", moved).assessment().open().stream()
            .flatMap(due -> due.calculation().stream())
            .anyMatch(
                deadlineCalculation ->
                    deadlineCalculation.displayText().contains("(office closed: Staff training)")));
  }

  @Test
  void withdrawing_it_restores_every_deadline(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    Set<String> before = at.rows();
    ClosureView closed = at.does("ann", closing(TODAY.plusDays(2), TODAY.plusDays(2)));
    long sequence = closed.closures().all().get(0).sequence();
    at.recalculate();
    Set<String> between = at.rows();
    assertFalse(before.equals(between));
    ClosureImpact impact =
        at.casework().closures().forecastImpact(at.user("ben"), sequence).orElseThrow();
    assertTrue(impact.opens());
    assertEquals(before, Office.after(between, impact));
    at.does("ann", new CalendarCommand.ReopenDays(sequence, "It is next month."));
    at.recalculate();
    assertEquals(before, at.rows());
    assertEquals(3, db.get(tx -> tx.partnerships().calendars(db.here())).size());
  }

  @Test
  void that_has_passed_nothing_moves_until_a_second_person_agrees(TestStore db) {
    Office first = Office.staffed(db);
    first.refer();
    Office at = first.later(22); // one day after fifteen working days
    at.recalculate();
    LocalDate snow = TODAY.plusDays(5);
    ClosureImpact impact = at.forecast(snow, snow);
    assertTrue(impact.second());
    assertEquals(Change.NO_LONGER_OVERDUE, impact.moved().get(0).date().change());
    ClosureView asked = at.does("ann", closing(snow, snow));
    assertEquals(State.TO_CLOSE, asked.closures().all().get(0).state());
    assertEquals(0, at.recalculate());
    CalendarCommand.DecideCalendarChange yes =
        new CalendarCommand.DecideCalendarChange(
            asked.closures().all().get(0).sequence(), true, Optional.empty());
    assertEquals(
        List.of("You cannot approve your own change."),
        refusals(at.casework().closures().execute(at.user("ann"), yes, CommandOptions.now())));
    Set<String> before = at.rows();
    at.does("ben", yes);
    assertEquals(1, at.recalculate());
    assertEquals(Office.after(before, impact), at.rows());
  }

  @Test
  void it_is_by_the_business_unit_and_others_see_only_what_counts(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    CalendarCommand.CloseDays ahead = closing(TODAY.plusDays(2), TODAY.plusDays(2));
    for (Outcome<?> outcome :
        List.of(
            at.casework().closures().execute(at.user("dan"), ahead, CommandOptions.now()),
            at.casework().closures().forecastImpact(at.user("dan"), ahead))) {
      assertEquals(
          List.of("Only the business unit can add or remove non-working days."), refusals(outcome));
    }
    assertInstanceOf(
        Outcome.NotFound.class, at.casework().closures().forecastImpact(at.user("nobody"), ahead));
    at.does("ann", ahead);
    long asked =
        at.does("ann", closing(TODAY.minusDays(1), TODAY.minusDays(1)))
            .closures()
            .all()
            .get(1)
            .sequence();
    assertEquals(
        2, at.casework().closures().view(at.user("ben")).orElseThrow().closures().all().size());
    ClosureView seen = at.casework().closures().view(at.user("dan")).orElseThrow();
    assertEquals(1, seen.closures().all().size());
    assertTrue(at.casework().closures().forecastImpact(at.user("dan"), asked).isEmpty());
    assertTrue(at.casework().closures().view(at.user("nobody")).isEmpty());
  }

  @Test
  void a_case_is_not_named_to_a_user_without_access(TestStore db) {
    Office at = Office.staffed(db);
    String reference = at.refer();
    at.changeAccess("ben", reference, Commands.conflict("ann", "A cousin."));
    ClosureImpact impact = at.forecast(TODAY.plusDays(2), TODAY.plusDays(2));
    assertEquals(List.of(), impact.moved());
    assertEquals(0, impact.cases());
  }

  @Test
  void rows_written_with_the_previous_calendar_are_recalculated_too(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    CaseRow row = db.get(tx -> tx.cases().openAfter(db.here(), "", 1)).get(0);
    at.does("ann", closing(TODAY.plusDays(2), TODAY.plusDays(2)));
    assertTrue(db.asked(tx -> tx.cases().lock(db.here(), row)));
    at.onCase("ann", row.reference(), Commands.recordFact("died", true));
    assertFalse(db.asked(tx -> tx.cases().lock(db.here(), row)), "somebody wrote in it");
    assertEquals(0, at.recalculate(), "by the calendar that holds");
  }

  @Test
  void the_bank_holidays_are_those_of_the_version_in_force(TestStore db) {
    Office at = Office.staffed(db);
    StoredFramework next =
        new StoredFramework(
            2,
            LocalDate.of(2026, 6, 1),
            ByteString.utf8("later"),
            ByteString.utf8("x").sha256(),
            at.now);
    db.run(tx -> tx.partnerships().publish(db.here(), next));
    ReferenceDataCache cache =
        new ReferenceDataCache(
            new StubPolicyTextService(
                NominatedGroupFixture.FRAMEWORK,
                next.text(),
                Northshire.inRegion("scotland", 2, next.inForceFrom())));
    Map<Integer, String> regions =
        Map.of(0, "england-and-wales", 300, "scotland", 5, "england-and-wales");
    for (int days : List.of(0, 300, 5)) {
      Office then = new Office(db, at.later(days).now, cache);
      assertEquals(
          regions.get(days),
          then.casework().closures().view(then.user("ann")).orElseThrow().calendar().name(),
          LondonTime.format(then.now));
    }
  }
}
