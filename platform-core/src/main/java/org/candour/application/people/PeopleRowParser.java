package org.candour.application.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.InvitationCommand.InvitePerson;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.imports.ContactCells;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.ImportTarget;
import org.candour.application.common.imports.RowStatus;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.InvitedPerson;

/**
 * Parses the rows of one list of people. A row is taken with all its new roles or left out, and
 * never changes the details of a person who is already known.
 */
final class PeopleRowParser implements ImportTarget.RowParser<List<InvitePerson>> {
  /** Ends the message for a row that adds nothing. */
  static final String UNCHANGED = ", with these roles.";

  /** Each role is validated against the whole journal, so the time grows faster than the list. */
  private static final int MAX_ROLES = 100;

  private final PeopleTarget target;
  private final RoleCells cells;
  private final RowStatus status;
  private final PeopleListWarnings warnings = new PeopleListWarnings();
  private PlannedAppointments plan;
  private int validated;

  PeopleRowParser(PeopleTarget target) {
    this.target = target;
    this.cells = new RoleCells(target.choices());
    this.plan = target.existing();
    this.status = new RowStatus(PeopleTarget.STATUS, PeopleTarget.LAST_DAY, plan.today());
  }

  @Override
  public void startSheet(List<ImportRow> rows) {
    rows.forEach(warnings::countDomain);
  }

  @Override
  public Optional<List<InvitePerson>> parse(ImportRow row) {
    Optional<LocalDate> until = status.check(row);
    List<InvitePerson> listed = row.isRejected() ? List.of() : read(row, until);
    if (row.isRejected()) {
      return Optional.empty();
    }
    List<InvitePerson> roles =
        plan.withAddress(listed.get(0).address())
            .map(person -> forKnownPerson(row, person, listed))
            .orElseGet(() -> forNewPerson(row, listed));
    return row.isRejected() ? Optional.empty() : validate(row, roles);
  }

  private List<InvitePerson> read(ImportRow row, Optional<LocalDate> until) {
    String name = ContactCells.fullName(row, PeopleTarget.NAME);
    if (name.isEmpty()) {
      row.reject(PeopleTarget.NAME, "Enter their name.");
    }
    String address = ContactCells.email(row, PeopleTarget.EMAIL.id()).orElse("");
    if (row.line(PeopleTarget.EMAIL.id()).isEmpty()) {
      row.reject("Enter their work email address.");
    }
    Optional<String> telephone = ContactCells.telephone(row, PeopleTarget.TELEPHONE);
    LocalDate start =
        status.day(row, PeopleTarget.FIRST_DAY).filter(plan.today()::isBefore).orElse(plan.today());

    Optional<String> namedAgency = cells.agency(row);
    List<AppointableRole> roles = cells.roles(row, namedAgency);
    if (row.isRejected()) {
      return List.of();
    }
    String agency =
        namedAgency
            .or(() -> roles.stream().flatMap(role -> role.owner().stream()).findFirst())
            .or(() -> row.value(PeopleTarget.AGENCY))
            .or(() -> independent(row, roles))
            .orElse(Appointment.NO_AGENCY);
    Optional<PersonId> known = plan.withAddress(address);
    List<InvitePerson> listed = new ArrayList<>();
    for (AppointableRole role : roles) {
      Holding holding = role.holding(agency);
      LocalDate from = target.choices().firstDay(role, agency, start);
      Map<String, Value> answers =
          known.filter(person -> plan.holds(person, holding)).isPresent()
              ? Map.of()
              : DeclarationCells.read(row, target.choices().on(from), holding);
      listed.add(
          new InvitePerson(
              name, address, telephone, agency, holding, from, until, answers, target.handOver()));
    }
    return listed;
  }

  /** Accepts a row without an agency only if none of its roles needs one. */
  private Optional<String> independent(ImportRow row, List<AppointableRole> roles) {
    Framework newest = target.choices().on(LocalDate.MAX);
    if (!roles.stream().allMatch(role -> role.fixed().filter(newest::allowsNoAgency).isPresent())) {
      return row.reject("Select their agency or organisation.");
    }
    row.note("They have no agency, so they will be added as independent.");
    return Optional.of(Appointment.NO_AGENCY);
  }

  /** Returns the roles that the person does not have yet. */
  private List<InvitePerson> forKnownPerson(
      ImportRow row, PersonId person, List<InvitePerson> listed) {
    if (!hasName(person, listed.get(0).name())) {
      row.reject(
          plan.nameOf(person)
              + " has this email address. Correct the name, or give each person their own address.");
      return List.of();
    }
    List<InvitePerson> added =
        listed.stream().filter(role -> !plan.holds(person, role.holding())).toList();
    if (added.isEmpty()) {
      row.reject("Already " + whereKnown(person) + UNCHANGED);
    }
    added.stream()
        .filter(role -> plan.hasEverHeld(person, role.holding()))
        .forEach(
            role ->
                row.reject(
                    "Their role “"
                        + target.roleName(role)
                        + "” has ended. To give it back, appoint them on their page."));
    row.note("Already " + whereKnown(person) + ". Only the new roles are added.");
    return added;
  }

  /** A namesake in the same agency, or with no address to compare, is probably the same person. */
  private List<InvitePerson> forNewPerson(ImportRow row, List<InvitePerson> listed) {
    InvitePerson first = listed.get(0);
    List<Appointment> namesakes =
        plan.current().filter(held -> hasName(held.person(), first.name())).toList();
    namesakes.stream()
        .filter(
            held ->
                held.agency().equals(first.agency())
                    || plan.roster().address(held.person()).isEmpty())
        .findFirst()
        .ifPresent(
            held ->
                row.reject(
                    first.name()
                        + " is already "
                        + whereKnown(held.person())
                        + ", but not with this email address. Check the address. If this is a different person, invite them separately."));
    if (!namesakes.isEmpty()) {
      row.note(
          "There is a "
              + first.name()
              + " at another agency. Check that they are different people.");
    }
    warnings.checkAddress(row);
    return listed;
  }

  private boolean hasName(PersonId person, String name) {
    return words(plan.nameOf(person)).equals(words(name));
  }

  /** Ignores order, because lists often put the surname first. */
  private static List<String> words(String name) {
    return Stream.of(ImportColumn.normaliseValue(name).split(" ", -1)).sorted().toList();
  }

  private String whereKnown(PersonId person) {
    if (!target.existing().roster().knows(person)) {
      return "in an earlier row";
    }
    return InvitedPerson.isProvisional(person) ? "invited" : "in the partnership";
  }

  private Optional<List<InvitePerson>> validate(ImportRow row, List<InvitePerson> roles) {
    if (validated + roles.size() > MAX_ROLES) {
      return row.reject(
          "One import checks up to "
              + MAX_ROLES
              + " new roles. Import the same file again for the rest.");
    }
    validated += roles.size();
    PlannedAppointments next = plan;
    for (InvitePerson role : roles) {
      try {
        next = next.plus(role);
      } catch (RollbackException rollback) {
        if (rollback.outcome() instanceof Outcome.Refused<?> refused) {
          return row.reject(
              refused.reasons().stream()
                  .map(reason -> explain(reason, role))
                  .collect(Collectors.joining(" ")));
        }
        throw rollback;
      }
      PeopleListWarnings.checkRole(row, target.choices().on(role.from()), role, holders(role));
    }
    plan = next;
    return Optional.of(roles);
  }

  private String explain(Reason reason, InvitePerson role) {
    boolean seatTaken = reason.field().equals(Optional.of("seat")) && !holders(role).isEmpty();
    return reason.message()
        + (seatTaken
            ? " It is given to "
                + Sentence.and(holders(role))
                + ". Give this person another role, or free the place first."
            : reason.remedy().map(remedy -> " " + remedy).orElse(""));
  }

  private List<String> holders(InvitePerson role) {
    return plan.current()
        .filter(held -> held.holding().equals(role.holding()))
        .map(held -> plan.nameOf(held.person()))
        .toList();
  }

  @Override
  public Optional<String> problem(List<List<InvitePerson>> taken) {
    return Optional.empty();
  }
}
