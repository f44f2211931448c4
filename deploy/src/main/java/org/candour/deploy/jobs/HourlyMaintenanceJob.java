package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.duties.RecurringDutyProjector;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.people.auth.FormDraftService;
import org.candour.application.records.audittrail.ErasureCleanup;
import org.candour.application.records.backfill.BackfillService;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Hourly maintenance, on one node at a time: completes outstanding erasures, rebuilds recurring
 * duties so that work lists show what has become due, deletes the private notes of people who have
 * left, and purges old sent messages and expired saved forms. A partnership that has not changed is
 * visited once a day.
 */
@SingletonBean
public class HourlyMaintenanceJob extends SweepJob {
  private final RecurringDutyProjector recurringDuties;
  private final ErasureCleanup erasureCleanup;
  private final NoteService noteService;
  private final FormDraftService formDrafts;
  private final ReferralDraftService referralDrafts;
  private final MailService mailService;
  private final BackfillService backfillService;

  private final Duration sentRetention;

  @Inject
  public HourlyMaintenanceJob(
      SweepRunner runner,
      RecurringDutyProjector recurringDuties,
      ErasureCleanup erasureCleanup,
      NoteService noteService,
      FormDraftService formDrafts,
      ReferralDraftService referralDrafts,
      MailService mailService,
      BackfillService backfillService,
      Config config) {
    super(runner);
    this.recurringDuties = recurringDuties;
    this.erasureCleanup = erasureCleanup;
    this.noteService = noteService;
    this.formDrafts = formDrafts;
    this.referralDrafts = referralDrafts;
    this.mailService = mailService;
    this.backfillService = backfillService;
    this.sentRetention = Duration.ofDays(config.getValue("candour.sent.kept", Long.class));
  }

  @Override
  public String name() {
    return "hourly-maintenance";
  }

  @Override
  protected Duration visitInterval() {
    return Duration.ofHours(1);
  }

  @Override
  protected List<PartnershipId> otherChanges(Instant now) {
    return referralDrafts.partnershipsWithExpired();
  }

  @Override
  protected Instant visit(PartnershipActivity activity, Instant now) {
    PartnershipId partnership = activity.partnership();
    erasureCleanup.run(partnership);
    recurringDuties.rebuild(partnership);
    noteService.purgeLeavers(partnership);
    formDrafts.purgeExpired(partnership);
    referralDrafts.purgeExpired(partnership);
    mailService.purge(partnership, sentRetention);
    backfillService.backfillCaseProjections(partnership);
    backfillService.refreshTasks(partnership);
    backfillService.backfillWords(partnership);
    backfillService.backfillProtections(partnership);
    return activity.nextDay(now);
  }
}
