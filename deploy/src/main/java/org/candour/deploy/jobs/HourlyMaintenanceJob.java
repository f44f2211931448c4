package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.VisitSchedule;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.people.auth.FormDraftService;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.application.records.audittrail.ErasureCleanup;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Hourly maintenance, on one node at a time: completes outstanding erasures, rebuilds recurring
 * duties so that work lists show what has become due, deletes the private notes of people who have
 * left, and purges old sent messages and expired saved forms. A partnership that has not changed is
 * visited once a day.
 */
@SingletonBean
public class HourlyMaintenanceJob implements Job {
  private static final Logger LOG = Logger.getLogger(HourlyMaintenanceJob.class.getName());
  private static final Duration INTERVAL = Duration.ofHours(1);

  /** Slightly under an hour, so that the lease has expired by the next run. */
  private static final Duration LEASE = Duration.ofMinutes(55);

  private final String node = UUID.randomUUID().toString();
  private final VisitSchedule schedule = new VisitSchedule();
  private final RecurringDutyProjector recurringDuties;
  private final ErasureCleanup erasureCleanup;
  private final NoteService noteService;
  private final FormDraftService formDrafts;
  private final MailService mailService;
  private final PartnershipService partnershipService;
  private final InstantSource clock;
  private final Duration sentRetention;

  @Inject
  public HourlyMaintenanceJob(
      RecurringDutyProjector recurringDuties,
      ErasureCleanup erasureCleanup,
      NoteService noteService,
      FormDraftService formDrafts,
      MailService mailService,
      PartnershipService partnershipService,
      InstantSource clock,
      Config config) {
    this.recurringDuties = recurringDuties;
    this.erasureCleanup = erasureCleanup;
    this.noteService = noteService;
    this.formDrafts = formDrafts;
    this.mailService = mailService;
    this.partnershipService = partnershipService;
    this.clock = clock;
    this.sentRetention = Duration.ofDays(config.getValue("candour.sent.kept", Long.class));
  }

  @Override
  public String name() {
    return "hourly-maintenance";
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @Override
  public void run() {
    Instant now = Clocks.now(clock);
    schedule.visitDue(
        recurringDuties.acquirePartnerships(node, LEASE), now, activity -> maintain(activity, now));
  }

  /** Catches exceptions so that one partnership's failure does not block the others. */
  private Instant maintain(PartnershipActivity activity, Instant now) {
    PartnershipId partnership = activity.partnership();
    try {
      erasureCleanup.run(partnership);
      recurringDuties.rebuild(partnership);
      noteService.purgeLeavers(partnership);
      formDrafts.purgeExpired(partnership);
      mailService.purge(partnership, sentRetention);
      partnershipService.backfillCaseProjections(partnership);
      partnershipService.refreshTasks(partnership);
      return activity.nextDay(now);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Hourly maintenance failed for " + partnership);
      return VisitSchedule.NEXT_ROUND;
    }
  }
}
