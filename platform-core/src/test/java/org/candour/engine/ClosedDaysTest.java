package org.candour.engine;

import static org.candour.engine.PeopleJournalScenario.ANN;
import static org.candour.engine.PeopleJournalScenario.BEN;
import static org.candour.engine.PeopleJournalScenario.CAT;
import static org.candour.engine.PeopleJournalScenario.begun;
import static org.candour.engine.PeopleJournalScenario.post;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.calendar.Closure;
import org.candour.engine.calendar.Closure.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A closed day")
class ClosedDaysTest {
  private static final Map<String, Value> WHY = Map.of("reason", new Value.Text("The heating."));

  /** Ann and Ben are the business unit; Cat is not. It is Monday 12 January 2026. */
  private final PeopleJournalScenario two =
      begun()
          .does(post("m2", BEN, "council", "manager"))
          .does(post("d1", CAT, "council", "director"))
          .on("Mon 12 Jan 2026 9:00");

  private static JournalEvent closed(String from, String until) {
    return new DaysClosed(day(from), day(until), "Staff training");
  }

  private static JournalEvent closed(String on) {
    return closed(on, on);
  }

  private static Closure last(PeopleJournalScenario peopleJournalScenario) {
    List<Closure> all = ScheduleEngine.closures(peopleJournalScenario.peopleFile().journal()).all();
    return all.get(all.size() - 1);
  }

  @Test
  void is_entered_by_the_business_unit_and_applies_immediately() {
    Closure closure = last(two.does(closed("Fri 30 Jan 2026")));
    assertEquals(State.CLOSED, closure.state());
    assertEquals("Staff training", closure.name());
    assertEquals(State.CLOSED, last(two.does(closed("Mon 12 Jan 2026"))).state(), "today");
  }

  @Test
  void cannot_be_entered_by_other_users_or_as_a_report() {
    assertEquals(
        List.of("Only the business unit can add or remove non-working days."),
        two.by(CAT).refused(closed("Fri 30 Jan 2026")));
    assertEquals(
        Reason.Kind.AUTHORITY, two.by(CAT).reasons(closed("Fri 30 Jan 2026")).get(0).kind());
    assertEquals(
        List.of("Non-working days cannot be recorded as a past event."),
        two.reports("Fri 9 Jan 2026").refused(closed("Fri 30 Jan 2026")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Fri 30 Jan 2026 | Thu 29 Jan 2026 | The end date must be the same as or after the"
            + " start date.",
        "Fri 30 Jan 2026 | Sat 30 Jan 2027"
            + " | From 30 January 2026 to 30 January 2027 is more than 31 days.",
        "Fri 28 Jan 2028 | Fri 28 Jan 2028 | The dates must be between 1 year ago and 2"
            + " years from now.",
        "Fri 10 Jan 2025 | Fri 10 Jan 2025 | The dates must be between 1 year ago and 2"
            + " years from now.",
        "Sat 31 Jan 2026 | Sat 31 Jan 2026 | 31 January 2026 is already a non-working day:"
            + " Saturday.",
        "Fri 3 Apr 2026 | Fri 3 Apr 2026 | 3 April 2026 is already a non-working day: Good"
            + " Friday.",
        "Fri 3 Apr 2026 | Mon 6 Apr 2026 | Every day from 3 April 2026 to 6 April 2026 is"
            + " already a non-working day."
      })
  void is_refused_with_a_message_if_the_dates_are_implausible(
      String from, String until, String message) {
    List<Reason> reasons = two.reasons(closed(from, until));
    assertEquals(List.of(message), reasons.stream().map(Reason::message).toList());
    assertTrue(reasons.get(0).remedy().isPresent(), "what would mend it");
  }

  @Test
  void may_have_a_bank_holiday_within_but_no_other_closed_day() {
    PeopleJournalScenario easter = two.does(closed("Thu 2 Apr 2026", "Tue 7 Apr 2026"));
    assertEquals(
        List.of("7 April 2026 is already a non-working day: Staff training."),
        easter.refused(closed("Tue 7 Apr 2026", "Wed 8 Apr 2026")));
    easter.does(closed("Wed 8 Apr 2026"));
  }

  @Test
  void has_a_name_of_one_line() {
    assertEquals(
        List.of("Enter a short reason."),
        two.refused(new DaysClosed(day("Fri 30 Jan 2026"), day("Fri 30 Jan 2026"), " ")));
    for (String name : List.of("x".repeat(61), "two\nlines")) {
      assertEquals(
          List.of("The reason must be one line of 60 characters or fewer."),
          two.refused(new DaysClosed(day("Fri 30 Jan 2026"), day("Fri 30 Jan 2026"), name)));
    }
  }

  @Nested
  class That_has_passed {
    private final PeopleJournalScenario asked = two.does(closed("Fri 9 Jan 2026"));
    private final long sequence = asked.last().sequence();

    @Test
    void waits_for_a_second_person() {
      assertEquals(State.TO_CLOSE, last(asked).state());
      assertFalse(asked.last().effective());
      assertEquals(
          "The dates are in the past, so a colleague must approve the change.",
          asked.last().verdict().marks().get(0).says());
      assertEquals(
          List.of(
              "9 January 2026 is already awaiting approval as a non-working day: Staff"
                  + " training."),
          asked.refused(closed("Fri 9 Jan 2026")));
    }

    @Test
    void counts_once_they_agree() {
      PeopleJournalScenario agreed =
          asked.by(BEN).does(new CalendarChangeDecided(sequence, true, Map.of()));
      assertEquals(State.CLOSED, last(agreed).state());
      assertEquals(
          List.of("This change is not awaiting approval."),
          agreed.refused(new CalendarChangeDecided(sequence, true, Map.of())));
    }

    @Test
    void is_approved_only_by_another_member_of_the_business_unit() {
      assertEquals(
          List.of("You cannot approve your own change."),
          asked.by(ANN).refused(new CalendarChangeDecided(sequence, true, Map.of())));
      assertEquals(
          Reason.Kind.AUTHORITY,
          asked.by(CAT).reasons(new CalendarChangeDecided(sequence, true, Map.of())).get(0).kind());
    }

    @Test
    void never_applies_if_rejected_or_abandoned() {
      assertEquals(
          List.of("Enter a reason for rejecting the change."),
          asked.by(BEN).refused(new CalendarChangeDecided(sequence, false, Map.of())));
      PeopleJournalScenario no =
          asked.by(BEN).does(new CalendarChangeDecided(sequence, false, WHY));
      assertEquals(State.OPEN, last(no).state());
      no.by(ANN).does(closed("Fri 9 Jan 2026"));
      assertEquals(
          State.OPEN,
          last(asked.by(ANN).does(new CalendarChangeDecided(sequence, false, Map.of()))).state());
    }
  }

  @Nested
  class That_is_withdrawn {
    private final PeopleJournalScenario closed = two.does(closed("Fri 30 Jan 2026"));
    private final long sequence = closed.last().sequence();

    @Test
    void is_open_again_and_can_be_closed_again() {
      PeopleJournalScenario open = closed.does(new DaysReopened(sequence, false, WHY));
      assertEquals(State.OPEN, last(open).state());
      assertEquals(
          List.of("These are already working days again."),
          open.refused(new DaysReopened(sequence, false, WHY)));
      assertEquals(State.CLOSED, last(open.does(closed("Fri 30 Jan 2026"))).state());
    }

    @Test
    void needs_a_reason() {
      assertEquals(
          List.of("Enter why these should be working days again."),
          closed.refused(new DaysReopened(sequence, false, Map.of())));
      assertEquals(
          List.of("That closure could not be found."),
          closed.refused(new DaysReopened(1, false, WHY)));
    }

    @Test
    void needs_a_second_person_if_something_would_no_longer_be_overdue() {
      PeopleJournalScenario asked = closed.does(new DaysReopened(sequence, true, WHY));
      assertEquals(State.TO_OPEN, last(asked).state());
      assertTrue(last(asked).counts(), "until somebody has agreed");
      long asks = asked.last().sequence();
      assertEquals(
          State.OPEN,
          last(asked.by(BEN).does(new CalendarChangeDecided(asks, true, Map.of()))).state());
      assertEquals(
          State.CLOSED,
          last(asked.by(BEN).does(new CalendarChangeDecided(asks, false, WHY))).state());
    }

    @Test
    void needs_a_second_person_once_it_has_passed() {
      PeopleJournalScenario asked =
          closed.on("Mon 2 Feb 2026 9:00").does(new DaysReopened(sequence, false, WHY));
      assertEquals(State.TO_OPEN, last(asked).state());
    }
  }
}
