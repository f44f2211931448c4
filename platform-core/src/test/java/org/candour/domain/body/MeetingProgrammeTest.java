package org.candour.domain.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.MeetingProgramme.Held;
import org.candour.domain.body.frequency.AfterOccasion;
import org.candour.domain.body.frequency.CalendarPeriodFrequency;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.body.frequency.InMonths;
import org.candour.domain.body.frequency.Occurrences.Live;
import org.candour.domain.body.frequency.Occurrences.Occurrence;
import org.candour.domain.body.frequency.RollingPeriodFrequency;
import org.candour.domain.body.frequency.WhileLive;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleId;
import org.candour.domain.time.CalendarCycle;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Months;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A body's programme of meetings")
class MeetingProgrammeTest {
  private static final Rule RULE =
      new Rule(
          new RuleId("NS-D-01"),
          "The board meets.",
          Enforcement.REMIND,
          new Citation("Handbook", "Board"),
          Optional.empty());
  private static final WorkingCalendar CALENDAR =
      new WorkingCalendar("none", 1, Map.of(), LocalDate.MAX);
  private static final LocalDate SINCE = LocalDate.parse("2026-04-01");
  private static final Frequency FOUR_A_YEAR =
      new CalendarPeriodFrequency(4, new CalendarCycle(12, Month.APRIL), "year");

  private final List<Occurrence> occasions = new ArrayList<>();
  private final List<Live> live = new ArrayList<>();

  private List<ExpectedOccurrence> expected(
      Frequency frequency, Optional<MeetingMode> mode, String today, String... meetings) {
    return new MeetingProgramme(RULE, frequency, mode, Optional.empty())
        .on(
            LocalDate.parse(today),
            SINCE,
            Optional.empty(),
            Arrays.stream(meetings).map(MeetingProgrammeTest::held).toList(),
            occasions,
            live,
            CALENDAR);
  }

  private static Held held(String meeting) {
    return new Held(
        LocalDate.parse(meeting.substring(0, 10)),
        meeting.endsWith("online") ? MeetingMode.REMOTE : MeetingMode.IN_ROOM);
  }

  private String on(Frequency frequency, String today, String... meetings) {
    return describe(expected(frequency, Optional.empty(), today, meetings));
  }

  private static String describe(List<ExpectedOccurrence> all) {
    return String.join(", ", all.stream().map(e -> e.state() + " " + e.by()).toList());
  }

  @Nested
  class With_a_number_of_meetings_per_year {
    @Test
    void is_met_once_all_are_held_and_scheduled_while_the_rest_have_a_date() {
      String[] four = {"2026-04-14", "2026-07-14", "2026-10-13", "2027-01-12"};
      assertEquals("SET 2027-03-31", on(FOUR_A_YEAR, "2026-11-01", four));
      assertEquals("KEPT 2027-03-31", on(FOUR_A_YEAR, "2027-01-12", four));
    }

    @Test
    void reports_how_many_more_must_be_scheduled_and_by_when() {
      ExpectedOccurrence due =
          expected(FOUR_A_YEAR, Optional.empty(), "2026-11-01", "2026-04-14", "2027-01-12").get(0);
      assertEquals(
          "1 of 4 meetings held, 1 scheduled, from 1 April 2026 to 31 March 2027. 2 more"
              + " to schedule by 31 March 2027.",
          due.message());
      assertTrue(due.open());
    }

    @Test
    void is_missed_once_the_year_ends_and_the_next_year_starts_from_zero() {
      assertEquals(
          "MISSED 2027-03-31, OPEN 2028-03-31",
          on(FOUR_A_YEAR, "2027-04-01", "2026-04-14", "2026-07-14", "2026-10-13"));
    }

    @Test
    void is_not_missed_in_a_year_that_had_begun_before_the_rule_did() {
      Frequency calendarYear =
          new CalendarPeriodFrequency(1, new CalendarCycle(12, Month.JANUARY), "year");
      assertEquals("OPEN 2026-12-31", on(calendarYear, "2026-06-01"));
      assertEquals("OPEN 2027-12-31", on(calendarYear, "2027-01-01"));
      assertEquals("MISSED 2027-12-31, OPEN 2028-12-31", on(calendarYear, "2028-01-01"));
    }

    @Test
    void may_ask_that_some_of_them_are_in_person() {
      Frequency frequency =
          new CalendarPeriodFrequency(1, new CalendarCycle(12, Month.APRIL), "year");
      List<ExpectedOccurrence> all =
          expected(frequency, Optional.of(MeetingMode.IN_ROOM), "2027-02-01", "2026-04-14 online");
      assertEquals("OPEN 2027-03-31", describe(all));
      assertTrue(
          all.get(0).message().startsWith("0 of 1 meeting in person held"), all.get(0)::message);
      assertEquals(
          "KEPT 2027-03-31",
          describe(
              expected(frequency, Optional.of(MeetingMode.IN_ROOM), "2027-02-01", "2026-07-14")));
    }
  }

  @Nested
  class With_a_number_of_meetings_in_any_twelve_months {
    private final Frequency two = new RollingPeriodFrequency(2, new Months(12, false));

    @Test
    void counts_from_the_most_recent_meetings_regardless_of_the_year_start() {
      assertEquals("OPEN 2027-05-10", on(two, "2026-12-01", "2026-05-10", "2026-11-20"));
      assertEquals("OVERDUE 2027-05-10", on(two, "2027-05-11", "2026-05-10", "2026-11-20"));
    }

    @Test
    void counts_from_the_day_it_began_while_there_were_fewer() {
      List<ExpectedOccurrence> all = expected(two, Optional.empty(), "2026-12-01", "2026-05-10");
      assertEquals("OPEN 2027-04-01", describe(all));
      assertEquals(
          "At least 2 in any 12 months: 1 meeting more within 12 months of 1 April 2026;"
              + " held so far: the last on 10 May 2026. It is due by 1 April 2027 and has not"
              + " been scheduled.",
          all.get(0).message());
    }

    @Test
    void is_scheduled_only_by_a_meeting_that_falls_in_time() {
      assertEquals("SET 2027-04-01", on(two, "2026-12-01", "2026-05-10", "2027-03-01"));
      assertEquals("OPEN 2027-04-01", on(two, "2026-12-01", "2026-05-10", "2027-04-02"));
    }
  }

  @Nested
  class In_named_months {
    private final Set<Month> months = Set.of(Month.JULY, Month.NOVEMBER, Month.MARCH);

    @Test
    void is_missed_when_one_of_them_passes_without_a_meeting() {
      List<ExpectedOccurrence> all =
          expected(new InMonths(months, false), Optional.empty(), "2026-12-01", "2026-07-14");
      assertEquals("MISSED 2026-11-30, OPEN 2027-03-31", describe(all));
      assertEquals("Missed: No meeting held in November 2026.", all.get(0).message());
    }

    @Test
    void is_only_unusual_where_the_framework_says_usually() {
      List<ExpectedOccurrence> all =
          expected(new InMonths(months, true), Optional.empty(), "2026-12-01", "2026-07-14");
      assertEquals("UNUSUAL 2026-11-30, OPEN 2027-03-31", describe(all));
      assertEquals(
          "No meeting held in November 2026, when there usually is one.", all.get(0).message());
    }

    @Test
    void looks_to_the_next_month_once_this_one_is_done() {
      assertEquals("OPEN 2026-11-30", on(new InMonths(months, false), "2026-07-20", "2026-07-14"));
      assertEquals("SET 2026-07-31", on(new InMonths(months, false), "2026-07-01", "2026-07-14"));
    }

    @Test
    void does_not_ask_for_a_month_that_had_begun_before_the_rule_did() {
      MeetingProgramme late =
          new MeetingProgramme(
              RULE,
              new InMonths(months, false),
              Optional.empty(),
              Optional.of(LocalDate.parse("2026-07-02")));
      assertEquals(
          "OPEN 2026-11-30",
          describe(
              late.on(
                  LocalDate.parse("2026-08-01"),
                  SINCE,
                  Optional.empty(),
                  List.of(),
                  occasions,
                  live,
                  CALENDAR)));
    }
  }

  @Nested
  class While_a_review_is_live {
    private final Frequency monthly =
        new WhileLive("adult-review", "Adult review", new Recurrence(new Months(1, false), false));

    private void live(String from, String until) {
      live.add(
          new Live(
              "adult-review",
              LocalDate.parse(from),
              Optional.of(until).filter(day -> !day.isEmpty()).map(LocalDate::parse)));
    }

    @Test
    void requires_nothing_while_no_review_is_live() {
      live("2026-05-10", "2026-05-20");
      assertEquals("", on(monthly, "2026-09-01"));
    }

    @Test
    void counts_the_months_from_when_it_began() {
      live("2026-05-10", "");
      assertEquals("MISSED 2026-06-10, OPEN 2026-07-10", on(monthly, "2026-06-20"));
      assertEquals("KEPT 2026-08-10", on(monthly, "2026-06-20", "2026-05-30", "2026-06-15"));
    }

    @Test
    void retains_missed_meetings_after_the_review_ends_and_requires_no_more() {
      live("2026-05-10", "2026-06-30");
      assertEquals("MISSED 2026-06-10", on(monthly, "2026-12-01"));
    }

    @Test
    void asks_once_for_two_reviews_that_are_live_at_one_time() {
      live("2026-05-10", "2026-08-01");
      live("2026-06-25", "");
      assertEquals(
          "KEPT 2026-09-10", on(monthly, "2026-07-20", "2026-05-30", "2026-06-15", "2026-07-12"));
    }
  }

  @Nested
  class After_an_occasion {
    private final Frequency within =
        new AfterOccasion(
            "notified",
            "a notification came in",
            new WorkingDays(14, CountingConvention.RECEIPT_IS_DAY_0));

    @Test
    void asks_for_a_meeting_within_its_time_and_says_how_it_was_counted() {
      occasions.add(new Occurrence("notified", LocalDate.parse("2026-06-01"), "NS-2026-0001"));
      List<ExpectedOccurrence> all = expected(within, Optional.empty(), "2026-06-02");
      assertEquals("OPEN 2026-06-19", describe(all));
      assertEquals(
          "After a notification came in (NS-2026-0001): 19 June 2026: 14 working days"
              + " after 1 June 2026 (counted as day 0), not counting weekends. It is due by 19"
              + " June 2026 and has not been scheduled.",
          all.get(0).message());
    }

    @Test
    void is_due_until_held_and_then_met_even_if_late() {
      occasions.add(new Occurrence("notified", LocalDate.parse("2026-06-01"), "NS-2026-0001"));
      assertEquals("OVERDUE 2026-06-19", on(within, "2026-06-20", "2026-05-28"));
      List<ExpectedOccurrence> all = expected(within, Optional.empty(), "2026-06-30", "2026-06-25");
      assertEquals("KEPT 2026-06-19", describe(all));
      assertTrue(
          all.get(0).message().endsWith("Held on 25 June 2026, after the deadline."),
          all.get(0)::message);
    }

    @Test
    void asks_for_nothing_when_another_thing_happened_or_it_was_before_the_rule() {
      occasions.add(new Occurrence("other", LocalDate.parse("2026-06-01"), "one"));
      occasions.add(new Occurrence("notified", LocalDate.parse("2026-03-31"), "two"));
      assertEquals("", on(within, "2026-06-02"));
    }
  }

  @Test
  void has_periods_that_divide_a_year_exactly() {
    assertThrows(IllegalArgumentException.class, () -> new CalendarCycle(5, Month.JANUARY));
    assertThrows(IllegalArgumentException.class, () -> new InMonths(Set.of(), false));
  }

  @Test
  void starts_with_the_first_whole_period_of_a_new_group() {
    Frequency twoMonthly =
        new CalendarPeriodFrequency(1, new CalendarCycle(2, Month.JANUARY), "two months");
    Frequency inMonths = new InMonths(Set.of(Month.DECEMBER, Month.MARCH), false);
    assertEquals("2027-02-28", firstDue(twoMonthly, "2026-12-29"));
    assertEquals("2027-03-31", firstDue(inMonths, "2026-12-29"));
    assertEquals(
        "2026-12-31", firstDue(twoMonthly, "2026-11-01"), "a new version excuses no older group");
    assertEquals("2026-12-31", firstDue(inMonths, "2026-12-01"));
  }

  private String firstDue(Frequency frequency, String formed) {
    LocalDate today = LocalDate.parse("2026-12-29");
    return new MeetingProgramme(RULE, frequency, Optional.empty(), Optional.empty())
        .on(
            today,
            today,
            Optional.of(LocalDate.parse(formed)),
            List.of(),
            occasions,
            live,
            CALENDAR)
        .get(0)
        .by()
        .toString();
  }
}
