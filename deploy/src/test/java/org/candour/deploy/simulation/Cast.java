package org.candour.deploy.simulation;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.Ids;
import org.candour.application.people.PartnershipJournal;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.Nomination;

/** The people of a partnership: one for each post and seat, and a contact in each agency. */
final class Cast {
  /** How many people fill a seat that has many places. */
  private static final int MOST_IN_A_SEAT = 6;

  private final Services services;
  private final Framework framework;
  private final Map<PersonId, Role> roles = new LinkedHashMap<>();
  private final Set<Map.Entry<PersonId, String>> conflicts = new HashSet<>();
  private final PersonId manager;
  private final String idPrefix;
  private int appointed;

  private record Role(String agency, Holding holding) {
    Appointment heldBy(PersonId person, LocalDate from) {
      return new Appointment(person, agency, holding, from, Optional.empty());
    }
  }

  /** A role to fill, with the agencies that its holder may come from. */
  private record Opening(String label, List<String> employers, Holding holding) {
    List<Role> roles() {
      return employers.stream().map(agency -> new Role(agency, holding)).toList();
    }
  }

  /**
   * @param idPrefix keeps the people apart from those of other partnerships in the same database
   */
  Cast(Services services, Framework framework, String idPrefix) {
    this.idPrefix = idPrefix;
    this.services = services;
    this.framework = framework;
    Post first =
        framework.posts().values().stream().filter(Post::inBusinessUnit).findFirst().orElseThrow();
    manager = new PersonId(idPrefix + "manager");
    roles.put(
        manager, new Role(first.agency().orElse(agencies().get(0)), new HoldsPost(first.id())));
    services
        .provisioner()
        .appoint(
            framework.partnership(),
            List.of(
                InitialAppointment.ofPost(
                    manager, "Manager", roles.get(manager).agency(), first.id())),
            services.clock().today());
    fillTogether(
        Stream.of(
                framework.posts().values().stream()
                    .filter(post -> !post.perReview())
                    .flatMap(this::openings),
                framework.bodies().values().stream()
                    .flatMap(constitution -> openings(constitution.body())),
                agencies().stream().map(Cast::contact))
            .flatMap(Function.identity())
            .toList());
  }

  /** Writes one proposal, because each command on people makes the node read them all again. */
  private void fillTogether(List<Opening> openings) {
    LocalDate today = services.clock().today();
    List<JournalEvent> events = new ArrayList<>();
    for (Opening opening : openings) {
      PersonId person = next(opening.label());
      Role role = firstEligible(person, opening, today);
      roles.put(person, role);
      events.add(
          new PersonEvent.PersonNamed(
              person,
              Map.of(
                  PersonEvent.PersonNamed.NAME,
                  new Value.Text("Person " + appointed),
                  PersonEvent.PersonNamed.ADDRESS,
                  new Value.Text(address(person)))));
      events.add(
          new AppointmentEvent.Appointed(
              Ids.next(services.clock().instant()),
              person,
              role.agency(),
              role.holding(),
              today,
              Optional.empty(),
              declarations()));
    }
    // The runner takes only the name of the operation from the command.
    Attempts.submit(
        options ->
            services
                .casework()
                .people()
                .runner()
                .onPartnership(
                    manager(),
                    "people",
                    appointment(manager, roles.get(manager)),
                    options,
                    context -> {
                      PartnershipJournal people = PartnershipJournal.of(context.request());
                      return people.append(
                          people.journal(), context.proposal(events), false, framework);
                    },
                    Optional::empty));
  }

  private Role firstEligible(PersonId person, Opening opening, LocalDate today) {
    Appointments others =
        new Appointments(
            roles.entrySet().stream()
                .map(held -> held.getValue().heldBy(held.getKey(), today))
                .toList());
    return opening.roles().stream()
        .filter(
            role ->
                Engine.validateAppointment(
                        new Nomination(
                            framework,
                            others,
                            role.heldBy(person, today),
                            new Facts(declarations()),
                            Optional.of(Answers.TEXT)))
                    .isAccepted())
        .findFirst()
        .orElseThrow(() -> new Attempts.Refusal("No agency can fill " + opening.label()));
  }

  private Stream<Opening> openings(Post post) {
    Holding holding = new HoldsPost(post.id());
    return post.inEvery()
        ? agencies().stream().map(agency -> new Opening(post.id(), List.of(agency), holding))
        : Stream.of(
            new Opening(post.id(), post.agency().map(List::of).orElse(agencies()), holding));
  }

  private Stream<Opening> openings(Body body) {
    List<Opening> openings = new ArrayList<>();
    for (Seat seat : body.seats()) {
      int places = seat.posts().isEmpty() ? Math.min(seat.places(), MOST_IN_A_SEAT) : 0;
      for (int place = 0; place < places; place++) {
        List<String> employers = new ArrayList<>(seat.agency().map(List::of).orElse(agencies()));
        Collections.rotate(employers, -place);

        openings.add(new Opening(seat.id(), employers, new HoldsSeat(body.id(), seat.id())));
      }
    }
    return openings.stream();
  }

  PersonId addContact(String agency) {
    return fill(contact(agency));
  }

  private static Opening contact(String agency) {
    return new Opening(agency, List.of(agency), new WorksFor(agency));
  }

  /** Appoints a new person, from the first of the agencies that the policy accepts. */
  private PersonId fill(Opening opening) {
    PersonId person = next(opening.label());
    execute(
        new PersonCommand.NamePerson(person, "Person " + appointed, Optional.of(address(person))));
    roles.put(
        person,
        Attempts.firstAccepted(opening.roles(), role -> execute(appointment(person, role))));
    return person;
  }

  private Map<String, Value> declarations() {
    Map<String, Value> declared = new HashMap<>();
    framework.appointmentQuestions().values().stream()
        .filter(question -> question.kind() == FieldKind.YES_NO)
        .forEach(question -> declared.put(question.id(), new Value.YesNo(false)));
    return declared;
  }

  private AppointmentCommand.Appoint appointment(PersonId person, Role role) {
    return new AppointmentCommand.Appoint(
        person,
        role.agency(),
        role.holding(),
        services.clock().today(),
        Optional.empty(),
        declarations());
  }

  private PersonId next(String label) {
    return new PersonId("%sp%03d-%s".formatted(idPrefix, ++appointed, label));
  }

  /**
   * Gives a new person an account and no role, so that they can be appointed by their {@link
   * #address}.
   */
  PersonId addOutsider() {
    PersonId person = next("outsider");
    execute(
        new PersonCommand.NamePerson(person, "Person " + appointed, Optional.of(address(person))));
    roles.put(person, new Role(Appointment.NO_AGENCY, new WorksFor(Appointment.NO_AGENCY)));
    return person;
  }

  /** Returns a new person, who is not in the partnership or its cast. */
  PersonId stranger() {
    return next("stranger");
  }

  /** Adds a stranger to the cast, in the role that their invitation has given them. */
  void admit(PersonId stranger) {
    Appointment given = appointmentsOf(stranger).findFirst().orElseThrow().appointment();
    roles.put(stranger, new Role(given.agency(), given.holding()));
  }

  /** Adds a member of the business unit who takes no tasks. */
  PersonId addUnitReader() {
    Role role = roles.get(manager);
    PersonId person = fill(new Opening("unit-reader", List.of(role.agency()), role.holding()));
    roles.remove(person);
    return person;
  }

  static String address(PersonId person) {
    return person.value() + "@example.org";
  }

  /** Whether the person has a successor if they leave. A reviewer is replaced from the case. */
  boolean isReplaceable(PersonId person) {
    return !person.equals(manager) && !roles.get(person).agency().equals(Appointment.NO_AGENCY);
  }

  /** Ends a person's appointments, and appoints a successor on the next day. */
  PersonId replace(PersonId leaver) {
    Role role = roles.remove(leaver);
    endAppointments(leaver);
    services.clock().advance(Duration.ofDays(1));
    PersonId successor = fill(new Opening("successor", List.of(role.agency()), role.holding()));
    // As the hourly maintenance job does.
    services.casework().backfills().refreshTasks(framework.partnership());
    return successor;
  }

  /** Makes today the last day of a person's appointments. */
  void endAppointments(PersonId leaver) {
    appointmentsOf(leaver)
        .forEach(
            held ->
                execute(
                    new AppointmentCommand.EndAppointment(
                        held.id(),
                        Optional.of(services.clock().today()),
                        AppointmentEvent.AppointmentEnded.Because.LEFT,
                        Optional.empty())));
  }

  private Stream<AppointmentStatus> appointmentsOf(PersonId person) {
    return services
        .casework()
        .people()
        .view(manager(), Optional.empty())
        .orElseThrow()
        .roster()
        .held()
        .stream()
        .filter(held -> held.appointment().person().equals(person) && held.ended().isEmpty());
  }

  private void execute(PeopleCommand command) {
    Attempts.submit(options -> services.casework().people().execute(manager(), command, options));
  }

  void noteConflict(PersonId person, String reference) {
    conflicts.add(Map.entry(person, reference));
  }

  boolean hasConflict(PersonId person, String reference) {
    return conflicts.contains(Map.entry(person, reference));
  }

  List<String> agencies() {
    return framework.policyAgencies().stream().map(Agency::id).toList();
  }

  /** Returns the agency's contacts, in the order in which they were appointed. */
  List<PersonId> contacts(String agency) {
    return everyone().stream()
        .filter(person -> roles.get(person).holding().equals(new WorksFor(agency)))
        .toList();
  }

  /** Returns who has an agency's unnamed actions: the holder of any post in every agency. */
  PersonId defaultOwner(String agency) {
    return framework.posts().values().stream()
        .filter(Post::inEvery)
        .map(post -> new Role(agency, new HoldsPost(post.id())))
        .flatMap(role -> everyone().stream().filter(person -> role.equals(roles.get(person))))
        .findFirst()
        .orElseGet(() -> contacts(agency).get(0));
  }

  /** Returns everyone who works for an agency, starting with its contacts. */
  List<PersonId> of(String agency) {
    return Stream.concat(
            contacts(agency).stream(),
            everyone().stream().filter(person -> roles.get(person).agency().equals(agency)))
        .distinct()
        .toList();
  }

  /** Returns the person whom the pages call by this name. */
  PersonId named(String name) {
    String id =
        "%sp%03d-"
            .formatted(
                idPrefix,
                name.equals("Manager") ? 0 : Integer.parseInt(name.substring("Person ".length())));
    return everyone().stream()
        .filter(person -> person.value().startsWith(id))
        .findFirst()
        .orElse(manager);
  }

  List<PersonId> everyone() {
    return List.copyOf(roles.keySet());
  }

  TenantUser manager() {
    return user(manager);
  }

  TenantUser user(PersonId person) {
    return new TenantUser(framework.partnership(), person);
  }
}
