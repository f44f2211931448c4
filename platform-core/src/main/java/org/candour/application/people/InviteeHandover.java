package org.candour.application.people;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.WaitingWorkNotifier;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.access.Parties;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.tasks.UnheldWork;

/** Gives a person who accepts an invitation the cases in which they were named as a contact. */
record InviteeHandover(PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {

  /**
   * Runs in the transaction that records the acceptance.
   *
   * @param journal the partnership's journal, including the acceptance
   */
  void complete(InvitationEvent.InvitationAccepted accepted, List<JournalEntry> journal) {
    PeopleEngine.roster(journal, Instant.MAX).held().stream()
        .map(AppointmentStatus::appointment)
        .filter(appointment -> appointment.person().equals(accepted.person()))
        .map(Appointment::agency)
        .distinct()
        .forEach(
            agency ->
                handOver(
                    new AccessEvent.InviteeJoined(agency, accepted.invited(), accepted.person())));
  }

  private void handOver(AccessEvent.InviteeJoined joined) {
    ServiceEntries entries = new ServiceEntries(partnership, tx, data, now);
    AccessScope named =
        new AccessScope(
            joined.person(),
            false,
            Set.of(Parties.contact(joined.agency(), joined.invitee())),
            LondonTime.dayOf(now));
    for (CaseRow row : tx.cases().list(partnership, named, CaseFilter.all(), 1).rows()) {
      PartnershipData.StoredJournal before = data.cases().load(row, now).journal();
      JournalSubject subject = before.entries().get(0).subject();
      entries.append(subject, row.id(), before, List.of(joined));
      data.cases().markChanged(row.id());
      entries.reproject(row.id(), data.journal(subject, row.id()));
      new WaitingWorkNotifier(new MailEnqueuer(partnership, tx, data, now))
          .enqueue(
              joined.person(),
              Set.of(new Owner.OfAgency(joined.agency(), "").code()),
              owed ->
                  owed.caseId().equals(row.id())
                      && owed.source() == UnheldWork.Source.TASK
                      && !owed.isReturn());
    }
  }
}
