package org.candour.engine;

import static org.candour.engine.PeopleJournalScenario.ANN;
import static org.candour.engine.PeopleJournalScenario.BEN;
import static org.candour.engine.PeopleJournalScenario.CAT;
import static org.candour.engine.PeopleJournalScenario.appointed;
import static org.candour.engine.PeopleJournalScenario.begun;
import static org.candour.engine.PeopleJournalScenario.ends;
import static org.candour.engine.PeopleJournalScenario.founding;
import static org.candour.engine.PeopleJournalScenario.lay;
import static org.candour.engine.PeopleJournalScenario.named;
import static org.candour.engine.PeopleJournalScenario.post;
import static org.candour.engine.PeopleJournalScenario.withdrawn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Appointments in a partnership")
class PartnershipAppointmentsTest {
  private static final HoldsPost MANAGER = new HoldsPost("manager");
  private static final String ALONE =
      "This would leave no one in the business unit on %s to manage people and roles.";

  private static String alone(String day) {
    return ALONE.formatted(day);
  }

  @Nested
  @DisplayName("The first people are named by the service's configuration")
  class The_first {
    @Test
    void and_become_the_business_unit() {
      assertTrue(begun().hasRole(ANN, MANAGER, "Mon 5 Jan 2026 9:01"));
      assertEquals(
          "operator", begun().peopleFile().journal().get(1).metadata().by().person().value());
    }

    @Test
    void and_nothing_else() {
      assertEquals(
          List.of("The first people in a partnership must have a business unit role."),
          founding("Mon 5 Jan 2026 9:00")
              .refused(named(ANN), post("p1", ANN, "council", "director")));
    }

    @Test
    void but_not_once_a_business_unit_exists() {
      PeopleJournalScenario run =
          founding("Mon 5 Jan 2026 9:00")
              .does(named(ANN), post("m1", ANN, "council", "manager"))
              .on("Mon 5 Jan 2026 10:00");
      assertEquals(
          List.of("This partnership already has a business unit."),
          run.refused(named(BEN), post("m2", BEN, "council", "manager")));
    }
  }

  @Nested
  class An_appointment {
    @Test
    void is_made_only_by_the_business_unit() {
      PeopleJournalScenario made = begun().does(post("d1", BEN, "council", "director"));
      assertTrue(made.hasRole(BEN, new HoldsPost("director"), "Mon 5 Jan 2026 9:00"));
      assertEquals(
          List.of("Only the business unit can make this appointment."),
          made.by(BEN).refused(post("n1", CAT, "icb", "nurse")));
      assertEquals(Reason.Kind.AUTHORITY, made.by(CAT).reasons(named(BEN)).get(0).kind());
    }

    @Test
    void is_made_by_whom_the_framework_says_and_reported_by_the_business_unit() {
      JournalEvent clinician =
          appointed("c1", CAT, "icb", NominatedGroupFixture.CLINICIAN, "Mon 5 Jan 2026", Map.of());
      PeopleJournalScenario director = begun().does(post("d1", BEN, "council", "director"));
      assertEquals(
          List.of("This appointment can only be made by the Director of Children's Services."),
          director.refused(clinician));
      assertTrue(
          director
              .by(BEN)
              .does(clinician)
              .hasRole(CAT, NominatedGroupFixture.CLINICIAN, "Mon 5 Jan 2026 10:00"));
      director.on("Tue 6 Jan 2026 9:00").reports("Mon 5 Jan 2026").does(clinician);
    }

    @Test
    void that_a_rule_excludes_is_refused_with_it_even_as_a_report() {
      JournalEvent excluded =
          appointed(
              "l1",
              BEN,
              "council",
              NominatedGroupFixture.LAY,
              "Mon 5 Jan 2026",
              Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(true)));
      Reason reason = begun().reasons(excluded).get(0);
      assertEquals("NS-A-02", reason.rule().orElseThrow().id().value());
      assertEquals(
          "NS-A-02",
          begun()
              .on("Tue 6 Jan 2026 9:00")
              .reports("Mon 5 Jan 2026")
              .reasons(excluded)
              .get(0)
              .rule()
              .orElseThrow()
              .id()
              .value());
    }

    @Test
    void of_an_unknown_person_is_refused() {
      assertEquals(
          List.of("No person in this partnership has that ID."),
          begun().refused(post("d1", new PersonId("dan"), "council", "director")));
    }

    @Test
    void that_is_recorded_late_says_so() {
      PeopleJournalScenario late =
          begun().on("Mon 2 Feb 2026 9:00").does(lay("l1", BEN, "Mon 5 Jan 2026"));
      assertEquals(
          List.of(
              new EntryFlag(
                  EntryFlag.Kind.LATE,
                  Optional.empty(),
                  "It started on 5 January 2026 and was recorded on 2 February 2026.")),
          late.last().verdict().marks());
    }

    @Test
    void uses_a_version_in_force_on_its_first_day() {
      assertEquals(
          List.of("No version of the partnership’s policy is in force on that date."),
          begun().refused(lay("l1", BEN, "Wed 31 Dec 2025")));
    }
  }

  @Nested
  @DisplayName("Users cannot appoint themselves")
  class Self_appointment {
    private static final String NO =
        "You cannot give yourself a role or extend your own appointment.";

    /** Ann and Ben are both managers. */
    private PeopleJournalScenario two() {
      return begun().does(post("m2", BEN, "council", "manager"));
    }

    @Test
    void to_anything_at_all() {
      assertEquals(List.of(NO), two().refused(lay("l1", ANN, "Mon 5 Jan 2026")));
      assertEquals(
          List.of(NO),
          two()
              .refused(
                  appointed(
                      "w1", ANN, "council", new WorksFor("council"), "Mon 5 Jan 2026", Map.of())));
    }

    @Test
    void by_ending_and_making_it_again() {
      PeopleJournalScenario ending =
          two().does(ends("m1", "Fri 30 Jan 2026")).on("Mon 12 Jan 2026 9:00");
      assertEquals(
          List.of(NO),
          ending.refused(appointed("m3", ANN, "council", MANAGER, "Sat 31 Jan 2026", Map.of())));
    }

    @Test
    void by_ending_it_later_than_it_would_have() {
      PeopleJournalScenario ending = two().does(ends("m1", "Fri 30 Jan 2026"));
      assertEquals(
          List.of("It already ends on 30 January 2026."),
          ending.refused(ends("m1", "Sat 28 Feb 2026")));
    }

    @Test
    void by_withdrawing_its_end() {
      PeopleJournalScenario ending = two().by(BEN).does(ends("m1", "Fri 30 Jan 2026"));
      long sequence = ending.last().sequence();
      assertEquals(List.of(NO), ending.by(ANN).refused(withdrawn(sequence)));
      assertTrue(
          ending.by(BEN).does(withdrawn(sequence)).hasRole(ANN, MANAGER, "Sun 1 Mar 2026 9:00"));
    }
  }

  @Nested
  class An_end {
    private PeopleJournalScenario seated() {
      return begun().does(lay("l1", BEN, "Mon 5 Jan 2026")).on("Fri 6 Feb 2026 11:00");
    }

    @Test
    void with_immediate_effect_removes_the_role_at_once_though_the_day_counts() {
      PeopleJournalScenario ended = seated().does(seated().endsNow("l1"));
      assertTrue(ended.hasRole(BEN, NominatedGroupFixture.LAY, "Fri 6 Feb 2026 10:59"));
      assertFalse(ended.hasRole(BEN, NominatedGroupFixture.LAY, "Fri 6 Feb 2026 11:00"));
      assertTrue(
          ended
              .roster()
              .appointments()
              .holding(NominatedGroupFixture.LAY, TestDates.day("Fri 6 Feb 2026"))
              .contains(BEN));
    }

    @Test
    void with_immediate_effect_frees_the_seat_the_same_day() {
      PeopleJournalScenario ended = seated().does(seated().endsNow("l1"));
      assertTrue(
          ended
              .does(lay("l2", CAT, "Fri 6 Feb 2026"))
              .hasRole(CAT, NominatedGroupFixture.LAY, "Fri 6 Feb 2026 12:00"));
    }

    @Test
    void on_a_date_includes_that_day_and_frees_the_seat_the_next() {
      PeopleJournalScenario ended = seated().does(ends("l1", "Fri 6 Feb 2026"));
      assertTrue(ended.hasRole(BEN, NominatedGroupFixture.LAY, "Fri 6 Feb 2026 23:59"));
      assertFalse(ended.hasRole(BEN, NominatedGroupFixture.LAY, "Sat 7 Feb 2026 0:00"));
      assertEquals(1, ended.refused(lay("l2", CAT, "Fri 6 Feb 2026")).size());
      ended.does(lay("l2", CAT, "Sat 7 Feb 2026"));
    }

    @Test
    void on_a_day_that_has_passed_says_that_it_was_recorded_late() {
      PeopleJournalScenario ended = seated().does(ends("l1", "Fri 30 Jan 2026"));
      assertEquals(EntryFlag.Kind.LATE, ended.last().verdict().marks().get(0).kind());
      assertFalse(ended.hasRole(BEN, NominatedGroupFixture.LAY, "Fri 6 Feb 2026 11:00"));
    }

    @Test
    void before_the_beginning_is_a_withdrawal() {
      Reason reason = seated().reasons(ends("l1", "Sun 4 Jan 2026")).get(0);
      assertEquals(
          "It starts on 5 January 2026, so it cannot end on 4 January 2026.", reason.message());
      assertEquals(
          Optional.of("If the appointment was made by mistake, withdraw it."), reason.remedy());
    }

    @Test
    void of_what_is_not_there_is_refused() {
      assertEquals(
          List.of("That appointment could not be found."),
          seated().refused(ends("l9", "Fri 6 Feb 2026")));
    }

    @Test
    void is_refused_for_the_last_business_unit_member_but_not_for_one_of_two() {
      assertEquals(List.of(alone("6 February 2026")), seated().refused(seated().endsNow("m1")));
      assertEquals(List.of(alone("1 March 2026")), seated().refused(ends("m1", "Sat 28 Feb 2026")));
      PeopleJournalScenario two =
          seated().does(appointed("m2", CAT, "council", MANAGER, "Fri 6 Feb 2026", Map.of()));
      assertFalse(two.does(two.endsNow("m1")).hasRole(ANN, MANAGER, "Fri 6 Feb 2026 11:00"));
    }
  }

  @Nested
  class A_withdrawal {
    @Test
    void of_an_appointment_means_that_it_was_never_held() {
      PeopleJournalScenario made = begun().does(lay("l1", BEN, "Mon 5 Jan 2026"));
      PeopleJournalScenario undone = made.does(withdrawn(made.last().sequence()));
      assertFalse(undone.hasRole(BEN, NominatedGroupFixture.LAY, "Mon 5 Jan 2026 9:00"));
      undone.does(lay("l2", CAT, "Mon 5 Jan 2026"));
      assertEquals(
          List.of("That entry has already been withdrawn."),
          undone.refused(withdrawn(made.last().sequence())));
    }

    @Test
    void of_an_end_is_validated_like_an_appointment() {
      PeopleJournalScenario ended =
          begun().does(lay("l1", BEN, "Mon 5 Jan 2026")).does(ends("l1", "Fri 30 Jan 2026"));
      long end = ended.last().sequence();
      PeopleJournalScenario followed = ended.does(lay("l2", CAT, "Sat 31 Jan 2026"));
      assertEquals(
          List.of("The place “Lay member” on Members' Group is full: its only place is taken."),
          followed.refused(withdrawn(end)));
      assertTrue(
          ended
              .does(withdrawn(end))
              .hasRole(BEN, NominatedGroupFixture.LAY, "Sun 1 Mar 2026 9:00"));
    }

    @Test
    void of_the_only_business_unit_member_is_refused() {
      assertEquals(List.of(alone("5 January 2026")), begun().refused(withdrawn(2)));
    }

    @Test
    void is_of_nothing_but_an_appointment_or_its_end() {
      assertEquals(1, begun().refused(withdrawn(1)).size());
      assertEquals(1, begun().refused(withdrawn(99)).size());
    }
  }

  @Nested
  class A_name {
    private JournalEvent name(String id, String name) {
      return new PersonNamed(new PersonId(id), Map.of(PersonNamed.NAME, new Value.Text(name)));
    }

    @Test
    void is_the_last_that_was_given() {
      PeopleJournalScenario renamed = begun().does(name("ben", "Ben Field"));
      assertEquals(new Value.Text("Ben Field"), renamed.roster().names().get(BEN));
    }

    @Test
    void is_one_line_and_not_blank_and_the_id_has_no_spaces() {
      assertEquals(1, begun().refused(name("dan", " ")).size());
      assertEquals(1, begun().refused(name("dan", "D\nan")).size());
      assertEquals(1, begun().refused(name("dan field", "Dan")).size());
    }
  }

  @Test
  void an_entry_of_a_case_is_not_written_there() {
    assertEquals(
        List.of("This must be recorded against a case or a group."),
        begun().refused(new ReviewEvent.CaseOpened("NS-1")));
  }

  @Test
  void no_flag_contains_a_name() {
    PeopleJournalScenario late =
        begun().on("Mon 2 Feb 2026 9:00").does(lay("l1", BEN, "Mon 5 Jan 2026"));
    assertFalse(
        late.last().verdict().toString().toLowerCase(java.util.Locale.ROOT).contains("ben"));
  }
}
