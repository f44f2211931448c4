package org.candour.engine;

import static org.candour.engine.TestDates.day;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PersonId;

/** Test fixture: the people of the fictional partnership and their appointments. */
public final class PeopleFixtures {
  public static final PersonId MANAGER = new PersonId("marian-lee");
  public static final PersonId DIRECTOR = new PersonId("dora-finch");
  public static final PersonId INSPECTOR = new PersonId("ivan-wells");
  public static final PersonId NURSE = new PersonId("nora-bates");
  static final PersonId HEAD = new PersonId("harriet-stone");
  public static final PersonId SCRUTINEER = new PersonId("sunil-rao");
  public static final PersonId CHIEF = new PersonId("carol-hunt");
  public static final PersonId COMMISSIONER = new PersonId("colin-marsh");

  /** Deputises for the police. */
  static final PersonId SERGEANT = new PersonId("sarah-cole");

  /** Works for the police and has no other role. */
  static final PersonId OFFICER = new PersonId("owen-price");

  /** Works for the health board and has no other role. */
  static final PersonId CLERK = new PersonId("clara-dunn");

  /** Held the nurse's post until the end of 2025. */
  static final PersonId FORMER_NURSE = new PersonId("fern-ash");

  /** Has no role in this partnership. */
  static final PersonId STRANGER = new PersonId("stan-gray");

  public static final Appointments APPOINTMENTS =
      new Appointments(
          List.of(
              appointment(MANAGER, "council", new HoldsPost("manager")),
              appointment(DIRECTOR, "council", new HoldsPost("director")),
              appointment(INSPECTOR, "police", new HoldsPost("inspector")),
              appointment(NURSE, "icb", new HoldsPost("nurse")),
              appointment(HEAD, "schools", new HoldsPost("head")),
              appointment(SCRUTINEER, "council", new HoldsPost("scrutineer")),
              appointment(CHIEF, "council", new HoldsPost("chief")),
              appointment(COMMISSIONER, "police", new HoldsPost("commissioner")),
              appointment(SERGEANT, "police", new Deputises("panel", "for-police")),
              appointment(OFFICER, "police", new WorksFor("police")),
              appointment(CLERK, "icb", new WorksFor("icb")),
              new Appointment(
                  FORMER_NURSE,
                  "icb",
                  new HoldsPost("nurse"),
                  day("Mon 1 Jan 2024"),
                  Optional.of(day("Wed 31 Dec 2025")))));

  private PeopleFixtures() {}

  static Appointment appointment(PersonId person, String agency, Holding holding) {
    return new Appointment(person, agency, holding, day("Mon 1 Jan 2024"), Optional.empty());
  }
}
