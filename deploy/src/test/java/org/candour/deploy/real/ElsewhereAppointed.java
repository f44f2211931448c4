package org.candour.deploy.real;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.body.appointment.Appointment;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.config.published.PublishedPolicies;
import org.candour.engine.people.Held;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.persistence.OpenStore;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Changes appointments as another service node would, on behalf of a business unit member. Changing
 * rows alone is not enough, because the service reloads them only when the journal has a new entry.
 */
record ElsewhereAppointed(ForeignDatabase database, Who by) {
  ElsewhereAppointed(ForeignDatabase database, String partnership, String by) {
    this(database, new Who(new PartnershipId(partnership), new PersonId(by)));
  }

  /** Appoints a new person to the same role as the appointing user. */
  void appoint(String person, String name) {
    PersonId added = new PersonId(person);
    does(casework -> new Command.NamePerson(added, name));
    does(
        casework -> {
          Appointment mine = held(casework, by.person()).appointment();
          return new Command.Appoint(
              added, mine.agency(), mine.holding(), mine.from(), Optional.empty(), Map.of());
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

  private Held held(Casework casework, PersonId person) {
    return casework.people().view(by, Optional.empty()).orElseThrow().roster().held().stream()
        .filter(held -> held.appointment().person().equals(person))
        .findFirst()
        .orElseThrow();
  }

  private void does(Function<Casework, Command.OnPeople> command) {
    try (OpenStore store = database.open()) {
      Casework casework =
          new Casework(store, new Policies(new PublishedPolicies()), InstantSource.system());
      Outcome<?> outcome = casework.people().on(by, command.apply(casework), Terms.now());
      if (!(outcome instanceof Outcome.Done)) {
        throw new IllegalStateException(outcome.toString());
      }
    }
  }
}
