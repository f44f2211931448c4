package org.candour.deploy.mail;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.work.reminders.ReminderService;
import org.candour.deploy.jobs.SweepJob;
import org.candour.deploy.jobs.SweepRunner;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Queues the day's reminders, invitations and surveys for {@link MailJob} to send. Disabled if no
 * mail server is configured.
 */
@SingletonBean
public class ReminderJob extends SweepJob {
  private final ReminderService reminderService;
  private final MailService mailService;
  private final LearningService learningService;
  private final boolean hasMailServer;

  @Inject
  public ReminderJob(
      SweepRunner runner,
      ReminderService reminderService,
      MailService mailService,
      LearningService learningService,
      Config config) {
    super(runner);
    this.reminderService = reminderService;
    this.mailService = mailService;
    this.learningService = learningService;
    this.hasMailServer =
        SmtpServerConfig.of(name -> config.getOptionalValue(name, String.class)).isPresent();
  }

  @Override
  public String name() {
    return "reminders";
  }

  @Override
  public Duration initialDelay() {
    return Duration.ofSeconds(10);
  }

  @Override
  public boolean isEnabled() {
    return hasMailServer;
  }

  @Override
  protected Duration visitInterval() {
    return Duration.ofMinutes(30);
  }

  @Override
  protected List<PartnershipId> otherChanges(Instant now) {
    return reminderService.partnershipsToRecheck(name(), now);
  }

  @Override
  protected Instant visit(PartnershipActivity activity, Instant now) {
    PartnershipId partnership = activity.partnership();
    if (SandboxId.isSandbox(partnership)) {
      return activity.nextDay(now); // a sandbox sends no email
    }
    reminderService.enqueue(partnership);
    mailService.updateInvitations(partnership);
    learningService.sendDueSurveys(partnership);
    // invitations follow appointments, which start and end at midnight
    return Collections.min(List.of(activity.nextDay(now), ReminderService.nextDue(activity, now)));
  }
}
