package org.candour.deploy.demonstration;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.candour.body.appointment.WorksFor;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.people.PeopleView;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.opening.Holder;
import org.candour.deploy.opening.PartnershipOpening;
import org.candour.framework.Framework;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.eclipse.microprofile.config.Config;

/** Seeds every bundled partnership with demo users and cases at first start. */
@ApplicationScoped
public class Demonstration {
  private static final Logger LOG = Logger.getLogger(Demonstration.class.getName());

  private final Config config;
  private final PartnershipOpening opening;
  private final Casework casework;
  private final FilesAndPacks files;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Demonstration() {
    this.config = null;
    this.opening = null;
    this.casework = null;
    this.files = null;
    this.clock = null;
  }

  @Inject
  public Demonstration(
      Config config,
      PartnershipOpening opening,
      Casework casework,
      FilesAndPacks files,
      InstantSource clock) {
    this.config = config;
    this.opening = opening;
    this.casework = casework;
    this.files = files;
    this.clock = clock;
  }

  /**
   * Returns whether demo mode is on. Throws if it is enabled together with an external database.
   */
  public boolean on() {
    boolean on = config.getOptionalValue("candour.demonstration", Boolean.class).orElse(false);
    if (on && config.getOptionalValue("candour.db.url", String.class).isPresent()) {
      throw new IllegalStateException(
          "A demonstration lets anyone sign in as anyone, so it does not start while"
              + " candour.db.url is set.");
    }
    return on;
  }

  /** Opens and seeds the bundled partnerships that do not exist yet. */
  public void open() {
    opening.shipped().stream().filter(opening::open).forEach(this::bringToLife);
  }

  private void bringToLife(PartnershipId partnership) {
    appoint(partnership, holders(partnership));
    play(partnership).forEach(why -> LOG.warning(() -> "an invented case ends early: " + why));
    reach(partnership, holders(partnership));
  }

  /** Gives each user an example email address and adds one pending invitation. */
  private void reach(PartnershipId partnership, List<Holder> holders) {
    Set<String> running = opening.framework(partnership).running();
    Holder manager =
        holders.stream()
            .filter(holder -> holder.holding().filter(running::contains).isPresent())
            .findFirst()
            .orElseThrow();
    Who by = new Who(partnership, manager.person());
    Map<PersonId, String> names = new LinkedHashMap<>();
    holders.forEach(holder -> names.put(holder.person(), holder.name()));
    names.forEach(
        (person, name) ->
            done(
                by,
                new Command.NamePerson(
                    person, name, Optional.of(person.value() + "@example.org"))));
    String agency = manager.agency();
    done(
        by,
        new Command.InvitePerson(
            "Nora Blake",
            "nora.blake@example.org",
            Optional.of("01632 960 001"),
            agency,
            new WorksFor(agency),
            Civil.dayOf(clock.instant()),
            Optional.empty(),
            Map.of(),
            true));
  }

  /** Appoints the administrators first, then has one of them make all other appointments. */
  private void appoint(PartnershipId partnership, List<Holder> holders) {
    Framework framework = opening.framework(partnership);
    Set<String> running = framework.running();
    List<Holder> first =
        holders.stream().filter(h -> h.holding().filter(running::contains).isPresent()).toList();
    opening.appoint(partnership, first, framework.inForceFrom());
    Set<PersonId> known = first.stream().map(Holder::person).collect(Collectors.toSet());
    for (Holder holder : holders) {
      if (!first.contains(holder)) {
        Who by = new Who(partnership, another(first, holder));
        if (known.add(holder.person())) {
          done(by, new Command.NamePerson(holder.person(), holder.name()));
        }
        done(by, holder.from(framework.inForceFrom()));
      }
    }
  }

  private static PersonId another(List<Holder> first, Holder holder) {
    return first.stream()
        .map(Holder::person)
        .filter(person -> !person.equals(holder.person()))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(holder.name() + " cannot appoint themself"));
  }

  private void done(Who by, Command.OnPeople command) {
    Outcome<PeopleView> outcome = casework.people().on(by, command, Terms.now());
    if (outcome instanceof Outcome.Refused<PeopleView> refused) {
      throw new IllegalStateException(
          by.partnership()
              + ", "
              + command
              + ": "
              + refused.reasons().stream().map(Reason::says).collect(Collectors.joining(" ")));
    }
  }

  /**
   * Runs all of a partnership's demo case scripts again. Returns a reason for each one that stopped
   * early.
   */
  public List<String> play(PartnershipId partnership) {
    Framework framework = opening.framework(partnership);
    ScriptDates days =
        new ScriptDates(Civil.dayOf(clock.instant()), BankHolidays.of(framework.bankHolidays()));
    List<String> endedEarly = new ArrayList<>();
    for (JsonNode invented : Data.read(partnership.value())) {
      try {
        new Script(casework, files, partnership, framework, days).play(invented.path("lines"));
      } catch (IllegalStateException e) {
        endedEarly.add(invented.path("what").asText() + ": " + e.getMessage());
      }
    }
    return endedEarly;
  }

  private static List<Holder> holders(PartnershipId partnership) {
    return Invented.all().stream()
        .filter(i -> i.partnership().equals(partnership))
        .flatMap(i -> i.holds().stream())
        .toList();
  }
}
