package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.body.frequency.FixedInterval;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.time.Months;
import org.candour.domain.time.Recurrence;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.meetings.RecurringObligation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A duty outside any one review")
public class RecurringDutyCompletionTest {
  private static final Framework FRAMEWORK =
      Northshire.withRecurringDuties(
          Northshire.FIRST,
          duty("audit", "Decisions audited", Optional.of("panel")),
          duty("exercise", "Scrutiny exercise", Optional.empty()),
          duty(
              "budget",
              "Budget reviewed",
              Optional.empty(),
              new Owner.HolderOf("director", "Director")));

  private final MeetingScenario panel = MeetingScenario.under(FRAMEWORK, "panel");
  private final MeetingScenario none = MeetingScenario.under(FRAMEWORK, BodyFile.NO_BODY);

  /** Due two months after it was last done, and first by the end of February 2026. */
  public static RecurringDuty duty(String id, String name, Optional<String> body) {
    return duty(id, name, body, new Owner.HolderOf("scrutineer", "Independent Scrutineer"));
  }

  private static RecurringDuty duty(String id, String name, Optional<String> body, Owner owner) {
    return new RecurringDuty(
        id,
        name,
        rule("NS-Q-01", "The scrutineer looks at it every two months."),
        owner,
        List.of(),
        List.of(new FixedInterval(new Recurrence(new Months(2, false), true))),
        Optional.empty(),
        body,
        Optional.empty());
  }

  private static JournalEvent done(String duty) {
    return new DutyEvent.DutyDone(
        duty, Map.of(DutyEvent.DutyDone.NOTE, new Value.Text("See the minutes.")));
  }

  private static List<String> statuses(MeetingScenario in) {
    return ScheduleEngine.duties(
            FRAMEWORK,
            DutyHistory.in(in.bodyFile().body(), in.bodyFile().journal(), in.now().day()),
            in.now().day(),
            TestDates.CALENDAR)
        .stream()
        .filter(r -> r.id().equals("audit"))
        .map(RecurringObligation::expected)
        .map(e -> e.state() + " " + e.by())
        .toList();
  }

  private static JournalEvent withdrawn(long sequence) {
    return new CorrectionEvent.Corrected(sequence, CorrectionEvent.Corrected.WITHDRAWN, Map.of());
  }

  @Nested
  class Is_done {
    @Test
    void by_its_owner_and_is_due_again_from_then() {
      assertEquals(List.of("OVERDUE 2026-03-01"), statuses(panel));

      MeetingScenario after = panel.by(PeopleFixtures.SCRUTINEER).records(done("audit"));

      assertEquals(List.of("OPEN 2026-05-09"), statuses(after));
    }

    @Test
    void late_with_a_flag_if_it_was_overdue() {
      MeetingScenario after = panel.by(PeopleFixtures.SCRUTINEER).records(done("audit"));
      assertEquals(
          List.of(EntryFlag.Kind.LATE),
          after.bodyFile().journal().get(0).verdict().marks().stream()
              .map(EntryFlag::kind)
              .toList());

      MeetingScenario again =
          after.on("Mon 4 May 2026 9:00").by(PeopleFixtures.SCRUTINEER).records(done("audit"));
      assertEquals(List.of(), again.bodyFile().journal().get(1).verdict().marks());
    }

    @Test
    void as_the_business_unit_reports_it() {
      MeetingScenario after =
          none.by(PeopleFixtures.MANAGER).reports(at("Fri 27 Feb 2026 9:00"), done("budget"));
      assertTrue(after.last().effective());
    }
  }

  @Nested
  class Is_refused {
    @Test
    void to_a_user_who_does_not_own_it() {
      assertEquals(
          Optional.of("NS-Q-01"),
          panel
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(done("audit"))
              .get(0)
              .rule()
              .map(rule -> rule.id().value()));
    }

    @Test
    void to_the_business_unit_as_an_act_of_its_own() {
      assertTrue(
          none.by(PeopleFixtures.MANAGER)
              .isRefused(done("budget"))
              .get(0)
              .remedy()
              .orElse("")
              .contains("record it as a past event"));
    }

    @Test
    void to_the_business_unit_even_as_a_past_event_if_it_is_the_scrutineers() {
      assertEquals(
          Optional.of("Ask the Independent Scrutineer to record it."),
          panel
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(at("Fri 27 Feb 2026 9:00"), done("audit"))
              .get(0)
              .remedy());
    }

    @Test
    void twice_on_one_day() {
      MeetingScenario after = panel.by(PeopleFixtures.SCRUTINEER).records(done("audit"));
      assertMessages(
          after.by(PeopleFixtures.SCRUTINEER).isRefused(done("audit")),
          "“Decisions audited” has already been recorded for 9 March 2026.");
    }

    @Test
    void in_a_journal_it_does_not_belong_to() {
      assertEquals(1, panel.by(PeopleFixtures.SCRUTINEER).isRefused(done("exercise")).size());
      assertEquals(1, none.by(PeopleFixtures.SCRUTINEER).isRefused(done("audit")).size());
      assertEquals(1, panel.by(PeopleFixtures.SCRUTINEER).isRefused(done("nothing")).size());
    }

    @Test
    void with_a_note_longer_than_the_narrative_limit() {
      JournalEvent much =
          new DutyEvent.DutyDone(
              "audit", Map.of(DutyEvent.DutyDone.NOTE, new Value.Text("x".repeat(20_001))));
      assertEquals(
          Optional.of("note"), panel.by(PeopleFixtures.SCRUTINEER).isRefused(much).get(0).field());
    }

    @Test
    void in_the_journal_of_no_body_when_it_is_something_else() {
      assertMessages(
          none.by(PeopleFixtures.MANAGER)
              .isRefused(MeetingScenario.called("m1", "Wed 11 Mar 2026 14:00")),
          "That group is not in the partnership’s policy.");
      assertMessages(
          none.by(PeopleFixtures.MANAGER).isRefused(withdrawn(1)),
          "That entry could not be found.");
    }
  }

  @Nested
  class Is_withdrawn {
    private final MeetingScenario recorded =
        panel.by(PeopleFixtures.SCRUTINEER).records(done("audit"));

    @Test
    void by_the_user_who_recorded_it_and_is_owed_again() {
      assertEquals(
          List.of("OVERDUE 2026-03-01"),
          statuses(recorded.by(PeopleFixtures.SCRUTINEER).records(withdrawn(1))));
      assertEquals(
          List.of("OVERDUE 2026-03-01"),
          statuses(recorded.by(PeopleFixtures.MANAGER).records(withdrawn(1))));
    }

    @Test
    void by_no_other_user_and_only_once() {
      assertEquals(1, recorded.by(PeopleFixtures.DIRECTOR).isRefused(withdrawn(1)).size());
      MeetingScenario back = recorded.by(PeopleFixtures.SCRUTINEER).records(withdrawn(1));
      assertMessages(
          back.by(PeopleFixtures.SCRUTINEER).isRefused(withdrawn(1)),
          "That entry has already been withdrawn.");
    }

    @Test
    void whole_and_not_in_part() {
      assertEquals(
          Optional.of("field"),
          recorded
              .by(PeopleFixtures.SCRUTINEER)
              .isRefused(
                  new CorrectionEvent.Corrected(
                      1,
                      CorrectionEvent.Corrected.HAPPENED,
                      Map.of(
                          CorrectionEvent.Corrected.HAPPENED,
                          new Value.Moment(at("Sun 8 Mar 2026 9:00")))))
              .get(0)
              .field());
    }
  }

  @Test
  void counts_the_meetings_recorded_in_the_journal_of_its_body() {
    MeetingScenario met =
        panel
            .by(PeopleFixtures.MANAGER)
            .records(MeetingScenario.called("m1", "Wed 11 Mar 2026 14:00"));
    assertEquals(List.of(day("Wed 11 Mar 2026")), meetings(met, "Wed 11 Mar 2026"));
    assertEquals(List.of(), meetings(met, "Thu 12 Mar 2026"), "nobody came");
    MeetingScenario attended = met.on("Wed 11 Mar 2026 14:00").with(PeopleFixtures.INSPECTOR);
    assertEquals(List.of(day("Wed 11 Mar 2026")), meetings(attended, "Thu 12 Mar 2026"));
  }

  private static List<LocalDate> meetings(MeetingScenario in, String today) {
    return DutyHistory.in("panel", in.bodyFile().journal(), day(today))
        .meetings()
        .getOrDefault("panel", List.of())
        .stream()
        .map(held -> held.day())
        .toList();
  }

  @Test
  void counts_from_the_day_on_which_the_record_begins_where_nothing_before_it_is_known() {
    DutyHistory opened = DutyHistory.none().beginning(day("Thu 5 Mar 2026"));
    assertEquals(
        List.of("OPEN 2026-05-05"),
        ScheduleEngine.duties(FRAMEWORK, opened, day("Mon 9 Mar 2026"), TestDates.CALENDAR).stream()
            .filter(r -> r.id().equals("audit"))
            .map(r -> r.expected().state() + " " + r.expected().by())
            .toList());
  }

  @Test
  void is_not_missed_before_the_record_begins() {
    Framework monthly = Northshire.withRecurringDuties(Northshire.FIRST, monthly());
    assertEquals(
        List.of("2026-03-01"),
        missed(monthly, DutyHistory.none().beginning(day("Thu 5 Feb 2026"))));
    assertEquals(List.of("2026-02-01", "2026-03-01"), missed(monthly, DutyHistory.none()));
  }

  private static List<String> missed(Framework framework, DutyHistory history) {
    return ScheduleEngine.duties(framework, history, day("Mon 9 Mar 2026"), TestDates.CALENDAR)
        .stream()
        .map(RecurringObligation::expected)
        .filter(e -> e.state() == ExpectedOccurrence.State.MISSED)
        .map(e -> e.by().toString())
        .toList();
  }

  @Test
  void is_due_from_its_oldest_missed_period_until_it_is_next_done_despite_a_new_version() {

    FrameworkHistory versions =
        new FrameworkHistory(
            List.of(
                Northshire.withRecurringDuties(Northshire.FIRST, monthly()),
                Northshire.withRecurringDuties(Northshire.SECOND, monthly())));

    assertEquals("2026-02-01", due(versions));
    assertEquals("2026-05-01", due(versions, Occurrences.Time.on(day("Mon 9 Mar 2026"))));
    assertEquals("none", due(versions, Occurrences.Time.on(day("Mon 8 Jun 2026"))));
  }

  private static String due(FrameworkHistory versions, Occurrences.Time... done) {
    return RecurringObligation.oldestOutstanding(
            ScheduleEngine.duties(
                versions,
                DutyHistory.none().withDone("monthly", List.of(done)),
                day("Tue 9 Jun 2026"),
                TestDates.CALENDAR),
            "monthly")
        .map(owed -> owed.expected().by().toString())
        .orElse("none");
  }

  private static RecurringDuty monthly() {
    return new RecurringDuty(
        "monthly",
        "Monthly",
        rule("NS-Q-02", "Every month."),
        PathwayFixtures.MANAGER,
        List.of(),
        List.of(new FixedInterval(new Recurrence(new Months(1, false), false))),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
