package org.candour.deploy.mail;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.VisitSchedule;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.work.reminders.NoticeService;
import org.candour.application.work.reminders.ReminderService;
import org.candour.deploy.jobs.Job;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Background job that sends queued email, records the notices thereby given and queues the day's
 * reminders. Runs on one node at a time, with one SMTP connection per run, and is disabled if no
 * mail server is configured.
 *
 * <p>Correctness does not depend on the lease, because each email is claimed before it is sent.
 */
@SingletonBean
public class MailJob implements Job {
  private static final Logger LOG = Logger.getLogger(MailJob.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(30);
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final String node = UUID.randomUUID().toString();
  private final MailOutbox outbox;
  private final ReminderService reminderService;
  private final NoticeService noticeService;
  private final MailService mailService;
  private final LearningService learningService;
  private final InstantSource clock;
  private final Optional<SmtpServerConfig> server;
  private final SendRate rate;
  private final VisitSchedule reminders = new VisitSchedule();
  private Optional<Instant> lastReminderCheck = Optional.empty();

  @Inject
  public MailJob(
      MailOutbox outbox,
      ReminderService reminderService,
      NoticeService noticeService,
      MailService mailService,
      LearningService learningService,
      InstantSource clock,
      Config config) {
    this.outbox = outbox;
    this.reminderService = reminderService;
    this.noticeService = noticeService;
    this.mailService = mailService;
    this.learningService = learningService;
    this.clock = clock;
    this.server = SmtpServerConfig.of(name -> config.getOptionalValue(name, String.class));
    this.rate =
        config
            .getOptionalValue("candour.mail.rate", Integer.class)
            .map(perMinute -> new SendRate(perMinute, InstantSource.system()))
            .orElseGet(SendRate::unlimited);
  }

  @Override
  public String name() {
    return "mail";
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @Override
  public boolean isEnabled() {
    return server.isPresent();
  }

  @Override
  public void run() {
    Instant now = Clocks.now(clock);
    if (lastReminderCheck.filter(last -> now.isBefore(last.plus(REMINDER_INTERVAL))).isEmpty()) {
      checkReminders(now);
    }
    List<PartnershipId> due = outbox.acquirePartnerships(node, LEASE);
    new MailDeliveryRun(outbox, server.orElseThrow(), Optional.empty(), rate).deliver(due);
    due.forEach(this::recordNotices);
  }

  private void checkReminders(Instant now) {
    List<PartnershipActivity> all = outbox.acquireAllPartnerships(node, LEASE);
    if (all.isEmpty()) {
      return; // without recording a check, so that a node that takes over reminds at once
    }
    lastReminderCheck.ifPresent(
        last -> reminderService.partnershipsToRecheck(last, now).forEach(reminders::makeDue));
    reminders.visitDue(all, now, activity -> remind(activity, now));
    noticeService.partnershipsWithDelivered().forEach(this::recordNotices);
    lastReminderCheck = Optional.of(now);
  }

  private void recordNotices(PartnershipId partnership) {
    try {
      noticeService.recordDelivered(partnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Recording notices failed for " + partnership);
    }
  }

  private Instant remind(PartnershipActivity activity, Instant now) {
    PartnershipId partnership = activity.partnership();
    try {
      reminderService.enqueue(partnership);
      mailService.updateInvitations(partnership);
      learningService.sendDueSurveys(partnership);
      // invitations follow appointments, which start and end at midnight
      return Collections.min(
          List.of(activity.nextDay(now), ReminderService.nextDue(activity, now)));
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Queueing reminders failed for " + partnership);
      return VisitSchedule.NEXT_ROUND;
    }
  }
}
