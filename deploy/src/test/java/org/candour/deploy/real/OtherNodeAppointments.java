package org.candour.deploy.real;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.body.appointment.Appointment;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.CommandOptions;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.TenantUser;
import org.candour.casework.request.ReferenceDataCache;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.engine.people.AppointmentStatus;
import org.candour.journal.JournalEvent.AppointmentEnded;
import org.candour.persistence.CloseableStore;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Changes appointments as another service node would, on behalf of a business unit member. Changing
 * rows alone is not enough, because the service reloads them only when the journal has a new entry.
 */
record OtherNodeAppointments(ExternalDatabaseFixture database, TenantUser by) {
  OtherNodeAppointments(ExternalDatabaseFixture database, String partnership, String by) {
    this(database, new TenantUser(new PartnershipId(partnership), new PersonId(by)));
  }

  /** Appoints a new person to the same role as the appointing user. */
  void appoint(String person, String name) {
    PersonId added = new PersonId(person);
    does(casework -> new Command.NamePerson(added, name));
    does(
        casework -> {
          Appointment appointment = held(casework, by.person()).appointment();
          return new Command.Appoint(
              added,
              appointment.agency(),
              appointment.holding(),
              appointment.from(),
              Optional.empty(),
              Map.of());
        });
  }

  /** Ends the person's appointment immediately. */
  void end(String person) {
    does(
        casework ->
            new Command.EndAppointment(
                held(casework, new PersonId(person)).id(),
                Optional.empty(),
                AppointmentEnded.Because.LEFT,
                Optional.empty()));
  }

  private AppointmentStatus held(Casework casework, PersonId person) {
    return casework.people().view(by, Optional.empty()).orElseThrow().roster().held().stream()
        .filter(held -> held.appointment().person().equals(person))
        .findFirst()
        .orElseThrow();
  }

  private void does(Function<Casework, Command.OnPeople> command) {
    try (CloseableStore store = database.open()) {
      Casework casework =
          new Casework(
              store, new ReferenceDataCache(new YamlPolicyTexts()), InstantSource.system());
      Outcome<?> outcome =
          casework.people().execute(by, command.apply(casework), CommandOptions.now());
      if (!(outcome instanceof Outcome.Done)) {
        throw new IllegalStateException(outcome.toString());
      }
    }
  }
}
