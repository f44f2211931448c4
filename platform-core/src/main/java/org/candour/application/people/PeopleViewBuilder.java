package org.candour.application.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.application.messaging.mail.InvitationExpiry;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.Roster;

/** Builds the {@link PeopleView} for a user. */
public record PeopleViewBuilder(RequestContext request) {

  /** Builds the view from a journal, with the seats on the given day. */
  PeopleView of(PartnershipData.StoredJournal journal, LocalDate day) {
    Framework framework = request.data().history().on(day).orElse(request.framework());
    Roster roster =
        new InvitationExpiry(request.partnership(), request.tx())
            .applyTo(PeopleEngine.roster(journal.entries(), Instant.MAX));
    Instant moment = latest(journal);
    Appointments appointments = roster.appointments().at(moment);
    return new PeopleView(
        framework,
        day,
        moment,
        manages() ? roster : withoutOthersContacts(roster),
        PeopleEngine.vacancies(framework, appointments, day),
        PeopleEngine.vacantPosts(framework, appointments, day),
        names(roster),
        manages(),
        manages() || request.caller().scrutineer(),
        manages() ? reusedLinks(roster) : Map.of(),
        Optional.empty(),
        JournalWriter.tag(journal.head()).hex(),
        request.data().history().scheduledAfter(request.today()));
  }

  /**
   * A contact would reveal their organisation. The user still sees themselves and their own cover.
   */
  private Roster withoutOthersContacts(Roster roster) {
    Set<PersonId> own = new HashSet<>(Set.of(request.person()));
    roster.contactDetails(request.person()).away().flatMap(AwayPeriod::by).ifPresent(own::add);
    return roster.without(
        status ->
            status.appointment().holding() instanceof WorksFor
                && !request.caller().canSeeAgency(status.appointment().agency())
                && !own.contains(status.appointment().person()));
  }

  /** Adds the names of invitees, who appear nowhere else. */
  private Map<String, String> names(Roster roster) {
    Map<String, String> all = new HashMap<>(request.data().names());
    roster
        .invited()
        .keySet()
        .forEach(
            person ->
                Optional.ofNullable(roster.names().get(person))
                    .ifPresent(
                        name -> all.put(person.value(), PartnershipJournal.displayName(name))));
    return all;
  }

  private Map<PersonId, Instant> reusedLinks(Roster roster) {
    Map<PersonId, Instant> all = new HashMap<>();
    request
        .repository(ProvisioningRepository.class)
        .reuseAttempts(request.partnership())
        .forEach((invited, at) -> all.put(roster.resolve(invited), at));
    return all;
  }

  /** Returns the current time, or the last entry's recorded time if clock skew makes that later. */
  private Instant latest(PartnershipData.StoredJournal journal) {
    return journal.entries().stream()
        .reduce((first, second) -> second)
        .map(e -> e.metadata().recorded())
        .filter(request.now()::isBefore)
        .orElse(request.now());
  }

  public PeopleView on(Optional<LocalDate> day) {
    return of(PartnershipJournal.of(request).journal(), day.orElse(request.today()));
  }

  private Set<String> posts() {
    return request
        .data()
        .appointments()
        .at(request.now())
        .postsOf(request.person(), request.today());
  }

  private boolean manages() {
    return request.caller().inBusinessUnit()
        || request.framework().appointingPosts().stream().anyMatch(posts()::contains);
  }
}
