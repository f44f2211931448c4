package org.candour.domain.pathway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.body.Register;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Facts;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The owner of a duty")
class OwnerTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 2);
  private static final PersonId SCRUTINEER = new PersonId("sunil-rao");
  private static final PersonId CLERK = new PersonId("clara-dunn");

  private final Owner.ResolutionContext seats =
      new Owner.ResolutionContext(
          new Register(
              List.of(
                  new Agency("council", "Northshire Council", Set.of("local"), Optional.empty())),
              List.of(
                  new Post(
                      "scrutineer",
                      "Independent Scrutineer",
                      Optional.of("council"),
                      Set.of("scrutineer")))),
          Map.of(),
          new Appointments(
              List.of(
                  appointment(SCRUTINEER, new HoldsPost("scrutineer")),
                  appointment(CLERK, new WorksFor("council")))),
          Facts.none(),
          Set.of("scrutineer"));

  private static Appointment appointment(PersonId person, Holding holding) {
    return new Appointment(person, "council", holding, TODAY.minusYears(1), Optional.empty());
  }

  @Test
  void the_scrutineer_represents_no_agency_not_even_their_employer() {
    for (Owner agency :
        List.of(new Owner.OfAgency("council", "Council"), new Owner.AgencyTagged("local", "x"))) {
      assertFalse(agency.isHeldBy(SCRUTINEER, TODAY, seats), agency.code());
      assertTrue(agency.isHeldBy(CLERK, TODAY, seats), agency.code());
    }
    assertTrue(new Owner.HolderOf("scrutineer", "x").isHeldBy(SCRUTINEER, TODAY, seats));
  }

  @Test
  void a_post_or_body_is_named_with_its_article_once() {
    assertEquals("the Chief Nurse", new Owner.HolderOf("nurse", "Chief Nurse").displayText());
    assertEquals("the Review Panel", new Owner.OfBody("panel", "the Review Panel").displayText());
    assertEquals(
        "Northshire Police", new Owner.OfAgency("police", "Northshire Police").displayText());
  }

  @Test
  void every_agency_leaves_out_neighbours() {
    Register register =
        new Register(
            List.of(
                new Agency("council", "Council", Set.of(), Optional.empty()),
                new Agency(
                    "others", "Other areas", Set.of("outside-partnership"), Optional.empty()),
                new Agency(
                    "south", "Southshire", Set.of(), Optional.empty(), Optional.of("others"))),
            List.of());

    assertEquals(
        Set.of("council"),
        new Owner.EveryAgency(Optional.empty(), "every agency").asked(Set.of(), register));
    assertTrue(register.isOutsidePartnership("south"));
  }
}
