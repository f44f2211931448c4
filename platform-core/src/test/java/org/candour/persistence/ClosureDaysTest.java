package org.candour.persistence;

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
import org.candour.body.appointment.Holding;
import org.candour.body.appointment.HoldsPost;
import org.candour.body.appointment.WorksFor;
import org.candour.casework.Casework;
import org.candour.casework.closure.ClosureView;
import org.candour.casework.closure.Foretold;
import org.candour.casework.closure.ReckonedAgain;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.request.Policies;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.DueRow;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredFramework;
import org.candour.criteria.Value;
import org.candour.engine.Members;
import org.candour.engine.Northshire;
import org.candour.engine.closure.Closure.State;
import org.candour.engine.closure.MovedDate.Change;
import org.candour.engine.progress.Due;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.WorkingCalendar;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When a partnership closes a day")
class ClosureDaysTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 14);

  private static final class Texts implements PolicyTexts {
    @Override
    public Map<String, Octets> shipped() {
      return Map.of();
    }

    @Override
    public Framework framework(Octets text) {
      return Members.FRAMEWORK;
    }

    @Override
    public WorkingCalendar calendar(String region, StoredCalendar stored) {
      return new WorkingCalendar(
          region, stored.version(), stored.closures(), LocalDate.of(2028, 12, 31));
    }
  }

  /** A partnership with its people, at a fixed time. */
  private record Office(TestStore db, Instant now, Policies policies) {
    static Office staffed(TestStore db) {
      Office at = new Office(db, TestStore.NOW, new Policies(new Texts()));
      FirstPeople first = new FirstPeople(db.store(), at.policies, () -> at.now);
      first.appoint(
          db.here(),
          List.of(new FirstPeople.First("Ann Carter", holds("ann", new HoldsPost("manager")))));
      at.knows("ben", new HoldsPost("manager"));
      at.knows("dan", new HoldsPost("director"));
      at.knows("officer", new WorksFor("council"));
      return at;
    }

    static Command.Appoint holds(String person, Holding what) {
      return new Command.Appoint(
          new PersonId(person), "council", what, TODAY, Optional.empty(), Map.of());
    }

    void knows(String person, Holding what) {
      for (Command.OnPeople command :
          List.of(new Command.NamePerson(new PersonId(person), person), holds(person, what))) {
        done(casework().people().on(who("ann"), command, Terms.now()));
      }
    }

    Office later(int days) {
      return new Office(db, now.plus(Duration.ofDays(days)), policies);
    }

    Casework casework() {
      return new Casework(db.store(), policies, () -> now);
    }

    Who who(String person) {
      return new Who(db.here(), new PersonId(person));
    }

    String refer() {
      Command.Refer referral =
          new Command.Refer(
              "rapid",
              "council",
              Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
              Map.of("summary", new Value.Text("A fall.")));
      return done(casework().cases().refer(who("ann"), referral, Terms.now())).reference();
    }

    Foretold foretold(LocalDate from, LocalDate until) {
      return done(casework().closures().foretell(who("ann"), closing(from, until)));
    }

    ClosureView does(String person, Command.OnDays command) {
      return done(casework().closures().on(who(person), command, Terms.now()));
    }

    /** Recalculates every open case whose deadlines are not based on the current calendar. */
    int reckoned() {
      ReckonedAgain again = new ReckonedAgain(db.store(), policies, () -> now);
      int cases = 0;
      List<String> next = again.next(db.here(), "");
      while (!next.isEmpty()) {
        for (String id : next) {
          assertTrue(again.reckon(db.here(), id));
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
          " ", reference, due.step(), due.rule(), due.owes(), due.dueAt().toString());
    }

    private static String line(String reference, Due due) {
      return String.join(
          " ",
          reference,
          due.step(),
          due.rule().id().value(),
          due.owes(),
          due.dueBefore().orElseThrow().toString());
    }

    /** Returns the rows expected after applying exactly the forecast changes. */
    static Set<String> after(Set<String> rows, Foretold foretold) {
      Set<String> all = new HashSet<>(rows);
      for (Foretold.Moved one : foretold.moved()) {
        one.date().before().ifPresent(due -> assertTrue(all.remove(line(one.reference(), due))));
        one.date().after().ifPresent(due -> all.add(line(one.reference(), due)));
      }
      return all;
    }
  }

  private static Command.CloseDays closing(LocalDate from, LocalDate until) {
    return new Command.CloseDays(from, until, "Staff training");
  }

  private static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> it) {
      return it.now();
    }
    throw new AssertionError(outcome);
  }

  private static List<String> refused(Outcome<?> outcome) {
    return ((Outcome.Refused<?>) assertInstanceOf(Outcome.Refused.class, outcome))
        .reasons().stream().map(Reason::says).toList();
  }

  @Test
  void what_was_foretold_is_what_happens_case_by_case(TestStore db) {
    Office first = Office.staffed(db);
    for (int day = 0; day < 12; day++) {
      first.later(day).refer();
    }
    Office at = first.later(12);
    at.reckoned();
    Set<String> before = at.rows();
    LocalDate closed = TODAY.plusDays(22);
    Foretold foretold = at.foretold(closed, closed.plusDays(1));
    assertEquals(12, foretold.cases());
    assertFalse(foretold.moved().isEmpty());
    assertTrue(foretold.touched() < 12, "some were due before");
    assertEquals(before, at.rows(), "nothing is stored by looking");
    assertEquals(0, at.reckoned());
    at.does("ann", closing(closed, closed.plusDays(1)));
    assertEquals(before, at.rows());
    assertEquals(12, at.reckoned());
    assertEquals(Office.after(before, foretold), at.rows());
    assertEquals(0, at.reckoned(), "each once");
    String moved = foretold.moved().get(0).reference();
    assertTrue(
        done(new Outcome.Done<>(at.casework().cases().view(at.who("ann"), moved).orElseThrow()))
            .assessment()
            .open()
            .stream()
            .flatMap(due -> due.reckoning().stream())
            .anyMatch(its -> its.words().contains("(office closed: Staff training)")));
  }

  @Test
  void it_can_be_taken_back_and_all_is_as_before(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    Set<String> before = at.rows();
    ClosureView closed = at.does("ann", closing(TODAY.plusDays(2), TODAY.plusDays(2)));
    long place = closed.closures().all().get(0).place();
    at.reckoned();
    Set<String> between = at.rows();
    assertFalse(before.equals(between));
    Foretold foretold = at.casework().closures().foretell(at.who("ben"), place).orElseThrow();
    assertTrue(foretold.opens());
    assertEquals(before, Office.after(between, foretold));
    at.does("ann", new Command.OpenDays(place, "It is next month."));
    at.reckoned();
    assertEquals(before, at.rows());
    assertEquals(3, db.get(tx -> tx.partnerships().calendars(db.here())).size());
  }

  @Test
  void that_has_passed_nothing_moves_until_a_second_person_agrees(TestStore db) {
    Office first = Office.staffed(db);
    first.refer();
    Office at = first.later(22); // one day after fifteen working days
    at.reckoned();
    LocalDate snow = TODAY.plusDays(5);
    Foretold foretold = at.foretold(snow, snow);
    assertTrue(foretold.second());
    assertEquals(Change.NO_LONGER_OVERDUE, foretold.moved().get(0).date().change());
    ClosureView asked = at.does("ann", closing(snow, snow));
    assertEquals(State.TO_CLOSE, asked.closures().all().get(0).state());
    assertEquals(0, at.reckoned());
    Command.AnswerDays yes =
        new Command.AnswerDays(asked.closures().all().get(0).place(), true, Optional.empty());
    assertEquals(
        List.of("You entered it yourself, so you cannot be the second person."),
        refused(at.casework().closures().on(at.who("ann"), yes, Terms.now())));
    Set<String> before = at.rows();
    at.does("ben", yes);
    assertEquals(1, at.reckoned());
    assertEquals(Office.after(before, foretold), at.rows());
  }

  @Test
  void it_is_by_the_business_unit_and_others_see_only_what_counts(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    Command.CloseDays ahead = closing(TODAY.plusDays(2), TODAY.plusDays(2));
    for (Outcome<?> outcome :
        List.of(
            at.casework().closures().on(at.who("dan"), ahead, Terms.now()),
            at.casework().closures().foretell(at.who("dan"), ahead))) {
      assertEquals(
          List.of("Days are closed and opened again by the business unit."), refused(outcome));
    }
    assertInstanceOf(
        Outcome.NotFound.class, at.casework().closures().foretell(at.who("nobody"), ahead));
    at.does("ann", ahead);
    long asked =
        at.does("ann", closing(TODAY.minusDays(1), TODAY.minusDays(1)))
            .closures()
            .all()
            .get(1)
            .place();
    assertEquals(
        2, at.casework().closures().view(at.who("ben")).orElseThrow().closures().all().size());
    ClosureView seen = at.casework().closures().view(at.who("dan")).orElseThrow();
    assertEquals(1, seen.closures().all().size());
    assertTrue(at.casework().closures().foretell(at.who("dan"), asked).isEmpty());
    assertTrue(at.casework().closures().view(at.who("nobody")).isEmpty());
  }

  @Test
  void a_case_that_is_kept_from_somebody_is_not_named_to_them(TestStore db) {
    Office at = Office.staffed(db);
    String reference = at.refer();
    done(
        at.casework()
            .access()
            .on(
                at.who("ben"),
                reference,
                new Command.DeclareConflict(new PersonId("ann"), "A cousin."),
                Terms.now()));
    Foretold foretold = at.foretold(TODAY.plusDays(2), TODAY.plusDays(2));
    assertEquals(List.of(), foretold.moved());
    assertEquals(0, foretold.cases());
  }

  @Test
  void what_was_written_by_the_calendar_before_is_reckoned_again_too(TestStore db) {
    Office at = Office.staffed(db);
    at.refer();
    CaseRow row = db.get(tx -> tx.cases().openAfter(db.here(), "", 1)).get(0);
    at.does("ann", closing(TODAY.plusDays(2), TODAY.plusDays(2)));
    assertTrue(db.asked(tx -> tx.cases().hold(db.here(), row)));
    done(
        at.casework()
            .cases()
            .on(
                at.who("ann"),
                row.reference(),
                new Command.RecordFacts(Map.of("died", new Value.YesNo(true))),
                Terms.now()));
    assertFalse(db.asked(tx -> tx.cases().hold(db.here(), row)), "somebody wrote in it");
    assertEquals(0, at.reckoned(), "by the calendar that holds");
  }

  @Test
  void the_bank_holidays_are_those_of_the_version_in_force(TestStore db) {
    Office at = Office.staffed(db);
    StoredFramework next =
        new StoredFramework(
            2, LocalDate.of(2026, 6, 1), Octets.utf8("later"), Octets.utf8("x").sha256(), at.now);
    db.run(tx -> tx.partnerships().publish(db.here(), next));
    Policies policies =
        new Policies(
            new PolicyTexts() {
              @Override
              public Map<String, Octets> shipped() {
                return Map.of();
              }

              @Override
              public Framework framework(Octets text) {
                return text.equals(next.text())
                    ? Northshire.inRegion("scotland", 2, next.inForceFrom())
                    : Members.FRAMEWORK;
              }

              @Override
              public WorkingCalendar calendar(String region, StoredCalendar stored) {
                return new Texts().calendar(region, stored);
              }
            });
    Map<Integer, String> regions =
        Map.of(0, "england-and-wales", 300, "scotland", 5, "england-and-wales");
    for (int days : List.of(0, 300, 5)) {
      Office then = new Office(db, at.later(days).now, policies);
      assertEquals(
          regions.get(days),
          then.casework().closures().view(then.who("ann")).orElseThrow().calendar().name(),
          Civil.words(then.now));
    }
  }
}
