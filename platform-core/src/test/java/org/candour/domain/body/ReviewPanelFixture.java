package org.candour.domain.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Citation;
import org.candour.domain.tenancy.PersonId;

/**
 * Test fixture: a case review panel whose council seat depends on the case, with members and
 * non-members.
 */
public final class ReviewPanelFixture {
  private static final LocalDate FROM = LocalDate.of(2025, 4, 1);

  public static PersonId person(String id) {
    return new PersonId(id);
  }

  static Facts about(String subject) {
    return new Facts(Map.of("subject", new Value.Choice(subject)));
  }

  static Criterion subject(String oneOf, String label) {
    return new Criterion.FactIs("subject", Set.of(oneOf, "both"), label);
  }

  Register register() {
    return new Register(
        List.of(
            new Agency("council", "The council", Set.of("statutory-partner"), Optional.empty()),
            new Agency("icb", "ICB", Set.of(), Optional.of("ccg")),
            new Agency("police", "Police", Set.of(), Optional.empty())),
        List.of(
            post("dcs", "Director of Children's Services"),
            post("das", "Director of Adult Services")));
  }

  private static Post post(String id, String name) {
    return new Post(id, name, Optional.of("council"), Set.of());
  }

  Body body() {
    return new Body(
        "panel",
        "Case Review Panel",
        List.of("Local Case Review Panel"),
        List.of(
            seat("council-children", "Council, children", "council", List.of("dcs"))
                .when(subject("child", "the subject is a child")),
            seat("council-adults", "Council, adults", "council", List.of("das"))
                .when(subject("adult", "the subject is an adult")),
            seat("icb", "ICB", "icb", List.of("chief-nurse")).withDeputy(),
            seat("police", "Police", "police", List.of("dci", "di")).seat()),
        new ChairNotSet(),
        new Citation("Handbook", "Case Review Panel"),
        Optional.empty(),
        Eligibility.unrestricted());
  }

  SeatResolver seating() {
    return new SeatResolver(register(), body(), appointments());
  }

  private static Appointments appointments() {
    return new Appointments(
        List.of(
            appointment("childrens-director", "council", new HoldsPost("dcs"), Optional.empty()),
            appointment(
                "adults-director",
                "council",
                new HoldsPost("das"),
                Optional.of(LocalDate.of(2026, 3, 31))),
            appointment("colleague", "council", new WorksFor("council"), Optional.empty()),
            appointment("chief-inspector", "police", new HoldsPost("dci"), Optional.empty()),
            appointment("inspector", "police", new HoldsPost("di"), Optional.empty()),
            appointment(
                "police-deputy", "police", new Deputises("panel", "police"), Optional.empty()),
            appointment("health-deputy", "icb", new Deputises("panel", "icb"), Optional.empty()),
            appointment(
                "outside-deputy", "hospital", new Deputises("panel", "icb"), Optional.empty()),
            appointment("named-member", "icb", new HoldsSeat("panel", "icb"), Optional.empty()),
            appointment("visitor", "hospital", new WorksFor("hospital"), Optional.empty())));
  }

  private static Appointment appointment(
      String person, String agency, Holding holding, Optional<LocalDate> until) {
    return new Appointment(person(person), agency, holding, FROM, until);
  }

  private static SeatBuilder seat(String id, String name, String agency, List<String> posts) {
    return new SeatBuilder(
        SeatFixture.of(
            id,
            name,
            Optional.of(agency),
            posts,
            1,
            Optional.empty(),
            Set.of(),
            false,
            true,
            true));
  }

  private record SeatBuilder(Seat seat) {
    Seat when(Criterion when) {
      return copy(Optional.of(when), false);
    }

    Seat withDeputy() {
      return copy(Optional.empty(), true);
    }

    private Seat copy(Optional<Criterion> when, boolean deputy) {
      return SeatFixture.of(
          seat.id(),
          seat.name(),
          seat.agency(),
          seat.posts(),
          1,
          when,
          Set.of(),
          deputy,
          true,
          true);
    }
  }
}
