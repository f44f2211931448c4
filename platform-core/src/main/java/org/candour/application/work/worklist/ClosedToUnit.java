package org.candour.application.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.LeadRepository;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.validation.Authority;

/**
 * The cases that no one in the business unit can open once some appointments end, because everyone
 * who is left has a conflict of interest.
 *
 * @param references those that the reader can open
 * @param others whether there are any that the reader cannot open. They are not named or counted
 */
public record ClosedToUnit(List<String> references, boolean others) {
  public static final ClosedToUnit NONE = new ClosedToUnit(List.of(), false);

  public boolean isEmpty() {
    return references.isEmpty() && !others;
  }

  /**
   * Finds the cases, leaving out any that would be closed to the unit anyway.
   *
   * @param day the first day without the appointments
   */
  static ClosedToUnit by(RequestContext request, List<Appointment> ending, LocalDate day) {
    Instant moment = day.isAfter(request.today()) ? LondonTime.startOf(day) : request.now();
    Appointments with = request.data().appointments();
    Appointments without = with;
    for (Appointment appointment : ending) {
      without = without.without(appointment);
    }
    Set<String> caseIds = closedToAll(request, without, moment);
    caseIds.removeAll(closedToAll(request, with, moment));
    if (caseIds.isEmpty()) {
      return NONE;
    }
    CaseListings listings = request.listings();
    List<String> references =
        listings.of(caseIds).values().stream()
            .filter(listings::opens)
            .map(listed -> listed.row().reference())
            .sorted()
            .toList();
    return new ClosedToUnit(references, references.size() < caseIds.size());
  }

  /** Returns the ids of the cases that exclude every member of the unit at that moment. */
  private static Set<String> closedToAll(
      RequestContext request, Appointments appointments, Instant moment) {
    LeadRepository repository = request.repository(LeadRepository.class);
    List<Set<String>> byMember =
        Authority.at(moment, request.data().history(), appointments).businessUnitMembers().stream()
            .filter(member -> !InvitedPerson.isProvisional(member))
            .map(member -> repository.closedToAny(request.partnership(), Set.of(member)))
            .toList();
    Set<String> closed = new HashSet<>(byMember.isEmpty() ? Set.of() : byMember.get(0));
    byMember.forEach(closed::retainAll);
    return closed;
  }
}
