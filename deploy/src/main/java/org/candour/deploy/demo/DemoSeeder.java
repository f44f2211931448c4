package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.PeopleView;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.eclipse.microprofile.config.Config;

/** Adds the demo users to a bundled partnership and runs its scripts. */
@SingletonBean
public class DemoSeeder {
  private static final Logger LOG = Logger.getLogger(DemoSeeder.class.getName());

  private static final String CONTACT_DETAILS = "T-1 17:00";

  private final Config config;
  private final PartnershipProvisioner provisioner;
  private final Casework casework;
  private final DemoDocuments documents;
  private final InstantSource clock;
  private final Optional<DemoPast> past;

  @Inject
  public DemoSeeder(
      Config config,
      PartnershipProvisioner provisioner,
      Casework casework,
      DemoDocuments documents,
      InstantSource clock) {
    this(config, provisioner, casework, documents, clock, Optional.empty());
  }

  /** Creates a seeder that plays a past. Without one, earlier events are reported as of now. */
  DemoSeeder(
      Config config,
      PartnershipProvisioner provisioner,
      Casework casework,
      DemoDocuments documents,
      InstantSource clock,
      Optional<DemoPast> past) {
    this.past = past;
    this.config = config;
    this.provisioner = provisioner;
    this.casework = casework;
    this.documents = documents;
    this.clock = clock;
  }

  /**
   * Returns whether demo mode is on. Throws if it is enabled together with an external database.
   */
  public boolean isEnabled() {
    boolean on = config.getOptionalValue("candour.demonstration", Boolean.class).orElse(false);
    if (on && config.getOptionalValue("candour.db.url", String.class).isPresent()) {
      throw new IllegalStateException(
          "Demo mode lets anyone sign in as any user, so it cannot start while"
              + " candour.db.url is set.");
    }
    return on;
  }

  /**
   * Opens and seeds the bundled partnerships that do not exist yet. Logs and returns a reason for
   * each case script that stopped early.
   */
  public List<String> open() {
    List<String> stoppedEarly =
        provisioner.bundled().stream().flatMap(id -> open(id).stream()).toList();
    stoppedEarly.forEach(why -> LOG.warning(() -> "A demo case script stopped early: " + why));
    return stoppedEarly;
  }

  List<String> open(PartnershipId partnership) {
    if (!provisioner.open(partnership)) {
      return List.of();
    }
    addPeople(partnership);
    addTelephoneNumbers(partnership);
    // Addresses come last, so that no one is emailed about the past.
    if (past.isPresent()) {
      past.get().at(CONTACT_DETAILS, () -> addContactDetails(partnership, holders(partnership)));
      return playPast(partnership, provisioner.framework(partnership));
    }
    List<String> stoppedEarly = runScripts(partnership);
    addContactDetails(partnership, holders(partnership));
    return stoppedEarly;
  }

  /** Plays the past, if there is one. Returns a reason for each script that stopped early. */
  List<String> playPast(PartnershipId partnership, Framework framework) {
    DemoMeetingBook book = new DemoMeetingBook();
    Function<DemoScriptDates, DemoScriptRunner> newRunner =
        dates -> new DemoScriptRunner(casework, documents, partnership, framework, dates, book);
    return past.map(scripts -> scripts.play(newRunner)).orElse(List.of());
  }

  void addPeople(PartnershipId partnership) {
    appoint(partnership, holders(partnership));
    nameReviewers(partnership);
  }

  /**
   * Done before any meeting is booked, because each change to a person revisits the invitations.
   */
  private void addTelephoneNumbers(PartnershipId partnership) {
    TenantUser by = new TenantUser(partnership, manager(partnership).person());
    DemoUser.all().stream()
        .filter(user -> user.partnership().equals(partnership))
        .forEach(user -> execute(by, user.telephoneCommand()));
  }

  /** Gives each user an example email address, and adds one pending invitation. */
  private void addContactDetails(PartnershipId partnership, List<InitialAppointment> holders) {
    InitialAppointment manager = manager(partnership);
    TenantUser by = new TenantUser(partnership, manager.person());
    Map<PersonId, String> names = new LinkedHashMap<>();
    holders.forEach(holder -> names.put(holder.person(), holder.name()));
    names.forEach(
        (person, name) ->
            execute(
                by,
                new PersonCommand.NamePerson(
                    person, name, Optional.of(person.value() + "@example.org"))));
    JsonNode invited =
        DemoDataFiles.itemsOf(partnership, DemoDataFiles.read("people")).get(0).path("invited");
    String agency = manager.agency();
    execute(
        by,
        new InvitationCommand.InvitePerson(
            invited.path("name").asText(),
            invited.path("email").asText(),
            Optional.of(invited.path("telephone").asText()),
            agency,
            new WorksFor(agency),
            LondonTime.dayOf(clock.instant()),
            Optional.empty(),
            Map.of(),
            true));
  }

  InitialAppointment manager(PartnershipId partnership) {
    Set<String> running = provisioner.framework(partnership).businessUnitPosts();
    return holders(partnership).stream()
        .filter(holder -> holder.holding().filter(running::contains).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /** Gives each reviewer an account, so that a script can appoint them without an invitation. */
  private void nameReviewers(PartnershipId partnership) {
    TenantUser by = new TenantUser(partnership, manager(partnership).person());
    for (DemoUser user : DemoUser.all()) {
      if (user.partnership().equals(partnership) && user.holds().isEmpty()) {
        execute(
            by,
            new PersonCommand.NamePerson(
                user.person(), user.name(), Optional.of(user.emailAddress())));
      }
    }
  }

  /** Appoints the administrators first, then has one of them make all other appointments. */
  private void appoint(PartnershipId partnership, List<InitialAppointment> holders) {
    Framework framework = provisioner.framework(partnership);
    Set<String> running = framework.businessUnitPosts();
    List<InitialAppointment> first =
        holders.stream().filter(h -> h.holding().filter(running::contains).isPresent()).toList();
    provisioner.appoint(partnership, first, framework.inForceFrom());
    new DemoDirectory(casework.letterhead(), casework.organisations())
        .seed(new TenantUser(partnership, first.get(0).person()), "people");
    Set<PersonId> known =
        first.stream().map(InitialAppointment::person).collect(Collectors.toSet());
    for (InitialAppointment holder : holders) {
      if (!first.contains(holder)) {
        TenantUser by = new TenantUser(partnership, another(first, holder));
        if (known.add(holder.person())) {
          execute(by, new PersonCommand.NamePerson(holder.person(), holder.name()));
        }
        execute(by, holder.toCommand(framework.inForceFrom()));
      }
    }
  }

  private static PersonId another(List<InitialAppointment> first, InitialAppointment holder) {
    return first.stream()
        .map(InitialAppointment::person)
        .filter(person -> !person.equals(holder.person()))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(holder.name() + " cannot appoint themself"));
  }

  private void execute(TenantUser by, PeopleCommand command) {
    Outcome<PeopleView> outcome = casework.people().execute(by, command, CommandOptions.now());
    if (outcome instanceof Outcome.Refused<PeopleView> refused) {
      throw new IllegalStateException(
          by.partnership()
              + ", "
              + command
              + ": "
              + refused.reasons().stream().map(Reason::message).collect(Collectors.joining(" ")));
    }
  }

  /**
   * Runs all of a partnership's demo case scripts again. Returns a reason for each one that stopped
   * early.
   */
  public List<String> runScripts(PartnershipId partnership) {
    return runScripts(partnership, DemoDataFiles.read(partnership.value()));
  }

  /**
   * Adds findings, bulletins, events and courses to a seeded partnership. Returns a reason for each
   * script that stopped early.
   */
  List<String> addLearning(PartnershipId partnership) {
    return runScripts(partnership, DemoDataFiles.read("learning").path(partnership.value()));
  }

  /** Adds the demo's audits. Returns a reason for each one that stopped early. */
  public List<String> addAudits() {
    return provisioner.bundled().stream().flatMap(id -> addAudits(id).stream()).toList();
  }

  List<String> addAudits(PartnershipId partnership) {
    return runScripts(
        partnership, DemoDataFiles.itemsOf(partnership, DemoDataFiles.read("audits")));
  }

  List<String> runScripts(PartnershipId partnership, Iterable<JsonNode> scripts) {
    return runScripts(partnership, provisioner.framework(partnership), scripts);
  }

  List<String> runScripts(
      PartnershipId partnership, Framework framework, Iterable<JsonNode> scripts) {
    DemoScriptDates dates =
        new DemoScriptDates(
            LondonTime.dayOf(clock.instant()), BankHolidays.of(framework.bankHolidays()));
    DemoMeetingBook book = new DemoMeetingBook();
    List<String> endedEarly = new ArrayList<>();
    for (JsonNode invented : scripts) {
      if (past.filter(earlier -> earlier.hasPlayed(invented)).isPresent()) {
        continue;
      }

      try {
        new DemoScriptRunner(casework, documents, partnership, framework, dates, book)
            .run(invented.path("lines"));
      } catch (IllegalStateException e) {
        endedEarly.add(invented.path("what").asText() + ": " + e.getMessage());
      }
    }
    return endedEarly;
  }

  private static List<InitialAppointment> holders(PartnershipId partnership) {
    return DemoUser.all().stream()
        .filter(i -> i.partnership().equals(partnership))
        .flatMap(i -> i.holds().stream())
        .toList();
  }
}
