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
import org.candour.engine.RecordCopy;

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
            councilSeat("children", "dcs", subject("child", "the subject is a child")),
            councilSeat("adults", "das", subject("adult", "the subject is an adult")),
            RecordCopy.with(seat("icb", "ICB", "icb", "chief-nurse"), "deputyAllowed", true),
            seat("police", "Police", "police", "dci", "di")),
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

  private static Seat seat(String id, String name, String agency, String... posts) {
    return SeatFixture.of(
        id,
        name,
        Optional.of(agency),
        List.of(posts),
        1,
        Optional.empty(),
        Set.of(),
        false,
        true,
        true);
  }

  private static Seat councilSeat(String group, String post, Criterion when) {
    Seat seat = seat("council-" + group, "Council, " + group, "council", post);
    return RecordCopy.with(seat, "onlyWhen", Optional.of(when));
  }
}
