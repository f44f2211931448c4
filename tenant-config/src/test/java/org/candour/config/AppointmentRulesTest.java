package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyMarkdownRenderer;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AppointmentValidationResult;
import org.candour.engine.people.Nomination;
import org.candour.engine.people.Vacancy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Who may be appointed, and which seats are vacant")
class AppointmentRulesTest {
  private static final LocalDate DAY = LocalDate.of(2026, 6, 1);
  private static final HoldsSeat ICB = new HoldsSeat("forum", "icb");
  private static final Facts CLEAR = declared("chairs-scrutiny", false);
  private final Framework framework = ForumFrameworkFixture.framework();
  private final List<Appointment> held = new ArrayList<>();

  private static Facts declared(String fact, boolean yes) {
    return new Facts(Map.of(fact, new Value.YesNo(yes)));
  }

  private static Appointment of(String person, String agency, Holding holding) {
    return new Appointment(new PersonId(person), agency, holding, DAY, Optional.empty());
  }

  private AppointmentValidationResult appoint(Appointment proposed, Facts declared) {
    return Engine.validateAppointment(
        new Nomination(framework, new Appointments(held), proposed, declared, Optional.empty()));
  }

  private List<String> refused(Appointment proposed, Facts declared) {
    return appoint(proposed, declared).refused().stream().map(Reason::message).toList();
  }

  private static String rule(AppointmentValidationResult result) {
    return result.refused().get(0).rule().orElseThrow().id().value();
  }

  @Nested
  @DisplayName("The board has two places (MK-A-05)")
  class Two_places {
    @Test
    void so_a_second_member_is_seated() {
      held.add(of("ann", "health", ICB));
      assertTrue(appoint(of("bob", "health", ICB), CLEAR).isAccepted());
    }

    @Test
    void and_a_third_is_refused_by_the_rule_of_the_seat() {
      held.add(of("ann", "health", ICB));
      held.add(of("bob", "health", ICB));
      AppointmentValidationResult result = appoint(of("cat", "health", ICB), CLEAR);
      assertEquals(
          List.of("The place “Integrated care board” on Forum is full: all 2 places are taken."),
          result.refused().stream().map(Reason::message).toList());
      assertEquals("SS-A-06", rule(result));
    }

    @Test
    void but_not_once_one_of_the_two_has_ended() {
      held.add(of("ann", "health", ICB));
      held.add(
          new Appointment(
              new PersonId("bob"),
              "health",
              ICB,
              DAY.minusYears(1),
              Optional.of(DAY.minusDays(1))));
      assertTrue(appoint(of("cat", "health", ICB), CLEAR).isAccepted());
    }

    @Test
    void nor_if_an_existing_appointment_begins_later() {
      held.add(of("ann", "health", ICB));
      held.add(
          new Appointment(new PersonId("bob"), "health", ICB, DAY.plusMonths(2), Optional.empty()));
      assertEquals(1, refused(of("cat", "health", ICB), CLEAR).size());
    }
  }

  @Nested
  @DisplayName("The chair of a scrutiny committee does not sit (MK-A-25)")
  class Excluded {
    @Test
    void so_they_are_refused_by_that_rule() {
      AppointmentValidationResult result =
          appoint(of("ann", "health", ICB), declared("chairs-scrutiny", true));
      assertEquals(
          List.of(
              "This person is not eligible for the place “Integrated care board” on Forum:"
                  + " Chairs a scrutiny committee."),
          result.refused().stream().map(Reason::message).toList());
      assertEquals("SS-A-25", rule(result));
    }

    @Test
    void and_no_appointment_is_made_before_the_question_is_answered() {
      AppointmentValidationResult result = appoint(of("ann", "health", ICB), Facts.none());
      assertEquals(
          List.of("“Chairs a scrutiny committee” must be answered first."),
          result.refused().stream().map(Reason::message).toList());
      assertEquals(Reason.Kind.INPUT, result.refused().get(0).kind());
    }

    @Test
    void but_are_appointed_with_a_flag_if_that_rule_only_warns() {
      Framework warns =
          ForumFrameworkFixture.with(
                  "forum.\n      cites: Scheme, Seats\n      level: refuse",
                  "forum.\n      cites: Scheme, Seats\n      level: warn")
              .read()
              .framework()
              .orElseThrow();
      AppointmentValidationResult result =
          Engine.validateAppointment(
              new Nomination(
                  warns,
                  new Appointments(held),
                  of("ann", "health", ICB),
                  declared("chairs-scrutiny", true),
                  Optional.empty()));
      assertTrue(result.isAccepted());
      assertEquals(Optional.of("SS-A-25"), result.marks().get(0).rule());
    }
  }

  @Nested
  @DisplayName("A reviewer is independent of the partners (MK-B-09, KE-B-04)")
  class Independent {
    private final Appointment reviewer = of("rae", "charity", new HoldsPost("reviewer"));

    @Test
    void so_a_person_who_works_for_one_is_refused() {
      held.add(of("rae", "health", new WorksFor("health")));
      AppointmentValidationResult result = appoint(reviewer, declared("conflict", false));
      assertEquals(
          List.of(
              "This person is not eligible for the role of Independent Reviewer: they have"
                  + " a role with the statutory partners."),
          result.refused().stream().map(Reason::message).toList());
      assertEquals("SS-B-09", rule(result));
    }

    @Test
    void and_the_conflict_question_is_answered_first() {
      assertEquals(
          List.of("“Has a conflict of interest” must be answered first."),
          refused(reviewer, Facts.none()));
      assertTrue(appoint(reviewer, declared("conflict", false)).isAccepted());
    }
  }

  @Nested
  class A_seat {
    @Test
    void that_goes_with_a_post_is_not_filled_by_another() {
      held.add(of("lee", "council", new HoldsPost("leader")));
      Appointment lee = of("lee", "council", new HoldsSeat("forum", "director"));
      assertEquals(
          List.of(
              "The place “Director of Public Health” on Forum is reserved for the role of"
                  + " Director of Public Health, which this person does not have on the start"
                  + " date."),
          refused(lee, CLEAR));
      held.add(of("lee", "council", new HoldsPost("public-health")));
      assertTrue(appoint(lee, CLEAR).isAccepted());
    }

    @Test
    void of_one_agency_is_not_filled_by_another() {
      assertEquals(
          List.of(
              "The place “Integrated care board” on Forum is only open to staff of"
                  + " Southshire ICB."),
          refused(of("ann", "charity", ICB), CLEAR));
    }

    @Test
    void takes_a_deputy_only_where_it_allows_one() {
      Appointment allowed = of("dee", "charity", new Deputises("forum", "aid"));
      Appointment not = of("dee", "council", new Deputises("forum", "ward"));
      assertTrue(appoint(allowed, CLEAR).isAccepted());
      assertEquals(
          List.of("The place “Ward councillors” on Forum cannot be filled by a deputy."),
          refused(not, CLEAR));
    }

    @Test
    void is_not_deputised_for_by_its_own_member() {
      held.add(of("dee", "charity", new HoldsSeat("forum", "aid")));
      assertEquals(
          List.of("A member cannot be their own deputy."),
          refused(of("dee", "charity", new Deputises("forum", "aid")), CLEAR));
    }
  }

  @Nested
  @DisplayName("The appointing authority is set on a post or seat, or else on the body")
  class Appointed_by {
    private final Framework says =
        ForumFrameworkFixture.with(
                "agency: charity, deputy: yes, places: 2",
                "agency: charity, deputy: yes, places: 2, appointed by: leader")
            .read()
            .framework()
            .orElseThrow();

    @Test
    void the_business_unit_by_default() {
      assertEquals(Set.of("leader"), says.appointers(new HoldsSeat("forum", "aid")));
      assertEquals(Set.of("leader"), says.appointers(new Deputises("forum", "aid")));
      assertEquals(Set.of(), says.appointers(ICB));
      assertEquals(Set.of(), says.appointers(new HoldsPost("reviewer")));
      assertEquals(Set.of(), says.appointers(new WorksFor("health")));
      assertEquals(Set.of("leader"), says.appointingPosts());
    }

    @Test
    void the_authority_of_the_body_for_seats_that_set_none() {
      Framework body =
          ForumFrameworkFixture.with(
                  "name: Forum\n", "name: Forum\n    appointed by: [leader, manager]\n")
              .read()
              .framework()
              .orElseThrow();
      assertEquals(Set.of("leader", "manager"), body.appointers(ICB));
    }

    @Test
    void in_plain_words() {
      assertTrue(
          PolicyMarkdownRenderer.of(PlainPolicy.of(says))
              .contains(
                  "Appointments to the position “Voluntary sector” are made by the Leader of"
                      + " the Council."));
    }
  }

  @Test
  void every_error_is_reported_at_once() {
    Appointment proposed =
        new Appointment(
            new PersonId("ann"),
            "nowhere",
            new HoldsSeat("forum", "attic"),
            DAY,
            Optional.of(DAY.minusDays(1)));
    assertEquals(
        List.of(
            "The end date must be the same as or after the start date.",
            "The policy does not include that agency.",
            "The policy does not include that question.",
            "The policy does not include that seat."),
        refused(proposed, declared("colour", true)));
    assertEquals(
        List.of("The policy does not include that body."),
        refused(of("ann", "health", new HoldsSeat("attic", "icb")), Facts.none()));
    assertEquals(
        List.of("The policy does not include that post."),
        refused(of("ann", "health", new HoldsPost("king")), Facts.none()));
  }

  @Test
  void overlapping_identical_appointments_are_refused() {
    held.add(of("ann", "health", ICB));
    assertEquals(
        List.of("This person already has this role for those dates."),
        refused(of("ann", "health", ICB), CLEAR));
  }

  @Nested
  class What_is_vacant {
    private List<String> vacant() {
      return PeopleEngine.vacancies(framework, new Appointments(held), DAY).stream()
          .map(Vacancy::message)
          .toList();
    }

    @Test
    void is_listed_for_each_body_by_post_place_and_deputy() {
      held.add(of("lee", "council", new HoldsPost("leader")));
      held.add(of("ann", "health", ICB));
      held.add(of("wes", "council", new HoldsSeat("forum", "ward")));
      held.add(of("cat", "charity", new HoldsSeat("forum", "aid")));
      held.add(of("dan", "charity", new HoldsSeat("forum", "aid")));
      assertEquals(
          List.of(
              "The place “Director of Public Health” on Forum is vacant: no one has the"
                  + " role of Director of Public Health.",
              "The place “Ward councillors” on Forum has 3 places, of which 2 are vacant.",
              "The place “Integrated care board” on Forum has 2 places, of which 1 is vacant.",
              "The place “Integrated care board” on Forum has no named deputy."),
          vacant());
    }

    @Test
    void cites_the_rule_of_the_seat_or_of_its_body() {
      List<Vacancy> all = PeopleEngine.vacancies(framework, new Appointments(held), DAY);
      assertEquals("SS-A-05", all.get(0).rule().orElseThrow().id().value());
      assertEquals(
          Optional.of("SS-A-06"),
          all.stream()
              .filter(v -> v.kind() == Vacancy.Kind.DEPUTY)
              .map(v -> v.rule().orElseThrow().id().value())
              .findFirst());
    }
  }
}
