package org.candour.application.common.request;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.store.LeadRepository;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.RecordedLead;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.people.InvitedPerson;

/** Applies today's leavers, cover and conflicts of interest to the business unit's members. */
public final class Officers {
  private final RequestContext request;
  private final Set<PersonId> members;
  private final Map<PersonId, Set<String>> closedCases = new HashMap<>();

  public Officers(RequestContext request) {
    this.request = request;
    this.members =
        request.authority().businessUnitMembers().stream()
            .filter(member -> !InvitedPerson.isProvisional(member))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the members, leaving out those who have yet to accept an invitation. */
  public Set<PersonId> members() {
    return members;
  }

  /** Returns the members other than the caller. */
  public Set<PersonId> colleagues() {
    return members.stream()
        .filter(member -> !member.equals(request.person()))
        .collect(Collectors.toSet());
  }

  /** Whether a person is recorded as away today, with or without cover. */
  public boolean isAway(PersonId person) {
    return away(person).isPresent();
  }

  /** Returns the lead officer of a case that has been opened. */
  public Optional<Officer> leadOf(CaseFile caseFile) {
    return RecordedLead.of(caseFile).flatMap(lead -> of(lead, cover -> canOpen(cover, caseFile)));
  }

  /** Returns the members who can lead a case, by name. */
  public List<Officer> ableToLead(CaseFile caseFile) {
    return members.stream()
        .filter(member -> canOpen(member, caseFile))
        .flatMap(member -> of(member, cover -> canOpen(cover, caseFile)).stream())
        .sorted(Comparator.comparing(Officer::name).thenComparing(each -> each.person().value()))
        .toList();
  }

  /** Returns the lead officers of these cases by reference, without opening them. */
  public Map<String, Officer> leadsOf(Set<String> references) {
    Map<String, Officer> leads = new HashMap<>();
    for (LeadRepository.LedCase led : repository().among(request.partnership(), references)) {
      inCase(led.lead(), led.reference()).ifPresent(lead -> leads.put(led.reference(), lead));
    }
    return leads;
  }

  /**
   * Returns the lead officers of the cases that have work and that the caller can read, by
   * reference.
   */
  public Map<String, Officer> visibleLeads() {
    List<String> led =
        repository().ledBy(request.partnership(), members).stream()
            .map(LeadRepository.LedCase::id)
            .toList();
    CaseListings listings = request.listings();
    return leadsOf(
        listings.of(led).values().stream()
            .filter(listed -> listings.opens(listed) && !listings.awaitsDeclaration(listed))
            .map(listed -> listed.row().reference())
            .collect(Collectors.toSet()));
  }

  /** Returns the cases whose work the caller can leave to a colleague. */
  public List<LeadRepository.LedCase> leftToColleagues() {
    return repository().ledBy(request.partnership(), colleagues()).stream()
        .filter(led -> !isCallers(led.lead(), led.reference()))
        .toList();
  }

  /** Returns the ids of the cases that a colleague cannot open. */
  public Set<String> closedToColleagues() {
    return repository().closedToAny(request.partnership(), colleagues());
  }

  /** Whether a person's work in a case is the caller's to do. A leaver's is everyone's. */
  public boolean isCallers(PersonId owner, String reference) {
    return inCase(owner, reference)
        .map(officer -> officer.sharesWorkWith(request.person()))
        .orElse(true);
  }

  /** Returns a member, with any cover who can open a case; empty if they are not in the unit. */
  public Optional<Officer> inCase(PersonId person, String reference) {
    return of(person, cover -> canOpen(cover, reference));
  }

  /** Whether a member is free of any conflict of interest in a case. */
  public boolean canOpen(PersonId member, String reference) {
    return !closedCases
        .computeIfAbsent(member, any -> repository().closedTo(request.partnership(), member))
        .contains(reference);
  }

  /** Returns a member with their cover, whatever the case. */
  public Optional<Officer> of(PersonId person) {
    return of(person, cover -> true);
  }

  private Optional<Officer> of(PersonId person, Predicate<PersonId> canOpen) {
    if (!members.contains(person)) {
      return Optional.empty();
    }
    Optional<Officer.Absence> absence =
        away(person)
            .map(
                period ->
                    new Officer.Absence(
                        period.until(),
                        period
                            .by()
                            .filter(
                                cover ->
                                    members.contains(cover)
                                        && !isAway(cover)
                                        && canOpen.test(cover))
                            .map(
                                cover ->
                                    new Officer(
                                        cover, request.data().nameOf(cover), Optional.empty()))));
    return Optional.of(new Officer(person, request.data().nameOf(person), absence));
  }

  private Optional<AwayPeriod> away(PersonId person) {
    return request.data().away(person, request.today());
  }

  private static boolean canOpen(PersonId member, CaseFile caseFile) {
    return !AccessEngine.access(caseFile).excluded().containsKey(member);
  }

  private LeadRepository repository() {
    return request.repository(LeadRepository.class);
  }
}
