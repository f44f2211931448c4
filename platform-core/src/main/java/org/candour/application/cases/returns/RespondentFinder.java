package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.people.organisations.AgencyContacts;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.ContactConflict;
import org.candour.engine.validation.Authority;

/** Finds who can respond for each agency in one case. */
final class RespondentFinder {
  private final RequestContext request;
  private final LoadedCase loaded;
  private final Authority authority;
  private final Function<PersonId, AccessDecision> access;
  private final AgencyContacts contacts;

  RespondentFinder(RequestContext request, CaseRow row) {
    this.request = request;
    this.loaded = request.load(row);
    this.authority = request.authority();
    this.access = AccessEngine.accessChecker(loaded.caseFile(), loaded.assessment());
    this.contacts = new AgencyContacts(request);
  }

  /** The business unit, the scrutineer and an independent chair never owe a return. */
  Respondents of(String agency) {
    Optional<PersonId> lead =
        AccessEngine.access(loaded.caseFile()).representativesOf(agency).contact();
    AccessRules rules = new AccessRules(loaded.caseFile(), loaded.assessment());
    List<OrganisationContact> all = contacts.of(agency);
    return new Respondents(
        all.stream()
            .filter(contact -> !contact.invited())
            .filter(contact -> authority.partnershipWidePost(contact.person()).isEmpty())
            .filter(contact -> !authority.isIndependentChair(contact.person()))
            .filter(contact -> access.apply(contact.person()).open())
            .filter(contact -> !rules.onlyLeadsContact(contact.person()))
            .sorted(Comparator.comparing(contact -> !lead.equals(Optional.of(contact.person()))))
            .toList(),
        all.stream()
            .filter(OrganisationContact::invited)
            .filter(invitee -> gainsAccess(agency, invitee.person()))
            .toList(),
        request.data().directory().find(agency),
        ContactConflict.in(loaded.caseFile(), loaded.assessment()).stream()
            .filter(conflict -> conflict.of().agency().equals(agency))
            .map(conflict -> request.data().nameOf(conflict.person()))
            .distinct()
            .toList());
  }

  /** Returns everyone invited to a role at the agency, whether or not it leads to this case. */
  List<OrganisationContact> invitees(String agency) {
    return contacts.of(agency).stream().filter(OrganisationContact::invited).toList();
  }

  /** Returns whether an invitee would have access to the case as soon as they accepted. */
  boolean gainsAccess(String agency, PersonId invitee) {
    CaseFile now = loaded.caseFile();
    List<Appointment> appointments = new ArrayList<>(now.appointments().all());
    appointments.add(
        new Appointment(invitee, agency, new WorksFor(agency), authority.day(), Optional.empty()));
    return hasAccess(
        new CaseFile(
            now.subject(),
            now.journal(),
            now.frameworks(),
            now.calendar(),
            new Appointments(appointments)),
        invitee);
  }

  private boolean hasAccess(CaseFile caseFile, PersonId person) {
    return AccessEngine.checkAccess(caseFile, loaded.assessment(), person).open();
  }
}
