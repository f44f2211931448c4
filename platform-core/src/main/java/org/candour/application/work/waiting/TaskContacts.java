package org.candour.application.work.waiting;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseListing;
import org.candour.application.people.organisations.AgencyContacts;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.application.work.worklist.OthersTasks;
import org.candour.domain.body.Organisation;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.Parties;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Authority;

/** Finds whom to ask about tasks, from today's appointments and their cases' listings. */
final class TaskContacts {
  private final RequestContext request;
  private final Authority authority;
  private final Map<String, List<PersonId>> holders = new HashMap<>();

  TaskContacts(RequestContext request) {
    this.request = request;
    this.authority = request.authority();
  }

  /** Prefers the contact who was named for the case, then someone who has a number. */
  Optional<TaskContact> of(OthersTasks.Found found, Optional<CaseListing> listing) {
    Task task = found.row().task().orElseThrow();
    if (task.kind() == Task.Kind.RECORD_REPLY) {
      return Optional.empty();
    }
    Optional<String> agency = task.owner().agency();
    Stream<PersonId> people;
    if (agency.isEmpty()) {
      people =
          holders.computeIfAbsent(task.owner().code(), code -> holdersOf(task.owner())).stream()
              .filter(person -> listing.map(inCase -> holdsIn(inCase, task, person)).orElse(true));
    } else if (agency.get().equals(Appointment.NO_AGENCY)) {
      people = Stream.empty(); // an imported action that has no single owner
    } else if (found.row().isFrom(ListedTask.Source.CASE)) {
      people =
          staff(agency.get())
              .filter(person -> answers(listing.orElseThrow(), agency.get(), person));
    } else {
      people =
          actionOwners(agency.get(), found.action().flatMap(item -> item.row().person()), listing);
    }
    return people
        .flatMap(person -> contact(person, agency).stream())
        .min(
            Comparator.comparing(TaskContact::invited)
                .thenComparing(contact -> !isNamed(listing, agency, contact.person()))
                .thenComparing(contact -> request.data().telephone(contact.person()).isEmpty())
                .thenComparing(TaskContact::name, NameComparator.UK));
  }

  /** Names the organisation that owes a task. An independent post belongs to none. */
  String organisation(Task task, Optional<TaskContact> contact) {
    return contact
        .map(TaskContact::person)
        .filter(person -> task.owner().agency().isEmpty() && !isIndependent(person))
        .flatMap(
            person ->
                authority.appointments().agenciesOf(person, authority.day()).stream()
                    .filter(id -> !id.equals(Appointment.NO_AGENCY))
                    .sorted()
                    .findFirst())
        .map(request.framework().register()::agencyName)
        .orElse(task.owner().label());
  }

  Optional<String> mainNumber(Optional<String> agency) {
    return agency.flatMap(request.data().directory()::find).flatMap(Organisation::telephone);
  }

  private boolean isIndependent(PersonId person) {
    return authority.isScrutineer(person)
        || authority.isIndependentChair(person)
        || !Parties.ofReviewer(profile(person), request.framework().register()).isEmpty();
  }

  private List<PersonId> holdersOf(TaskOwner owner) {
    Optional<Owner> role = roleOf(owner);
    Owner.ResolutionContext seats = request.seats();
    return authority
        .people()
        .filter(
            person ->
                owner.is(person)
                    || role.filter(held -> held.isHeldBy(person, authority.day(), seats))
                        .isPresent())
        .toList();
  }

  /** Finds the post or chair that answers for an owner. A group's chair answers for the group. */
  private Optional<Owner> roleOf(TaskOwner owner) {
    return owner
        .partyIn(request.seats())
        .map(
            party ->
                party instanceof Owner.OfBody group
                    ? new Owner.ChairOf(group.body(), group.name())
                    : party);
  }

  /** The reviewer of one review is not that of another. */
  private boolean holdsIn(CaseListing listing, Task task, PersonId person) {
    boolean ofReviewer =
        request.framework().posts().values().stream()
            .anyMatch(
                post ->
                    post.perReview()
                        && new Owner.HolderOf(post.id(), "").code().equals(task.owner().code()));
    return listing.access().opensFor(profile(person))
        && (!ofReviewer
            || listing.reviewers().stream()
                .anyMatch(
                    work -> work.review().equals(task.review()) && work.isFor(profile(person))));
  }

  /** The business unit, the scrutineer and an independent chair answer for no agency. */
  private Stream<PersonId> staff(String agency) {
    return new AgencyContacts(request)
        .of(agency).stream()
            .map(OrganisationContact::person)
            .filter(
                person ->
                    authority.partnershipWidePost(person).isEmpty()
                        && !authority.isIndependentChair(person));
  }

  /** Leading contact with the family opens a case, but not as an agency's representative. */
  private boolean answers(CaseListing listing, String agency, PersonId person) {
    if (PersonId.isProvisional(person)) {
      return isNamed(Optional.of(listing), Optional.of(agency), person)
          || Parties.hasStandIns(listing.access().parties().codes(), agency);
    }
    AccessProfile all = profile(person);
    Set<String> parties =
        all.parties().stream()
            .filter(code -> !code.startsWith(Parties.FAMILY_LEAD))
            .collect(Collectors.toSet());
    return listing
        .access()
        .opensFor(new AccessProfile(person, all.day(), all.everyCase(), parties));
  }

  private Stream<PersonId> actionOwners(
      String agency, Optional<PersonId> named, Optional<CaseListing> listing) {
    List<PersonId> staff =
        staff(agency)
            .filter(person -> listing.filter(inCase -> inCase.access().excludes(person)).isEmpty())
            .toList();
    ActionOwners owners = new ActionOwners(authority, Set.of());
    return named.filter(staff::contains).isPresent()
        ? named.stream()
        : staff.stream()
            .filter(
                person -> PersonId.isProvisional(person) || owners.isDefaultOwner(person, agency));
  }

  private static boolean isNamed(
      Optional<CaseListing> listing, Optional<String> agency, PersonId person) {
    return listing.isPresent()
        && agency.isPresent()
        && listing.get().access().parties().codes().contains(Parties.contact(agency.get(), person));
  }

  private Optional<TaskContact> contact(PersonId person, Optional<String> agency) {
    return Optional.ofNullable(request.data().contacts().people().get(person))
        .map(
            row ->
                new TaskContact(
                    person,
                    row.name(),
                    row.telephone().or(() -> mainNumber(agency)),
                    row.address().isPresent(),
                    PersonId.isProvisional(person)));
  }

  private AccessProfile profile(PersonId person) {
    return AccessProfile.of(
        request.data().history(), request.data().appointments(), person, request.now());
  }
}
