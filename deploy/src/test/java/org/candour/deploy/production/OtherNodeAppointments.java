package org.candour.deploy.production;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.Casework;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.AppointmentStatus;
import org.candour.persistence.CloseableStore;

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
    does(casework -> new PersonCommand.NamePerson(added, name));
    does(
        casework -> {
          Appointment appointment = held(casework, by.person()).appointment();
          return new AppointmentCommand.Appoint(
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
            new AppointmentCommand.EndAppointment(
                held(casework, new PersonId(person)).id(),
                Optional.empty(),
                AppointmentEnded.Because.LEFT,
                Optional.empty()));
  }

  private AppointmentStatus held(Casework casework, PersonId person) {
    return casework.people().view(by, Optional.empty()).orElseThrow().roster().held().stream()
        .filter(status -> status.appointment().person().equals(person))
        .findFirst()
        .orElseThrow();
  }

  private void does(Function<Casework, PeopleCommand> command) {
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
