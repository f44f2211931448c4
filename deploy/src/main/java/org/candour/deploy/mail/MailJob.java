package org.candour.deploy.mail;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.Casework;
import org.candour.application.cdi.SingletonBean;
import org.candour.application.mail.MailOutbox;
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
  private static final int RUNS_PER_REMINDER_CHECK = 120;
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final String node = UUID.randomUUID().toString();
  private final MailOutbox outbox;
  private final Casework casework;
  private final Optional<SmtpServerConfig> server;
  private final SendRate rate;
  private int round;

  @Inject
  public MailJob(MailOutbox outbox, Casework casework, Config config) {
    this.outbox = outbox;
    this.casework = casework;
    this.server = SmtpServerConfig.of(config);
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
    boolean remindersDue = round % RUNS_PER_REMINDER_CHECK == 0;
    List<PartnershipId> all =
        remindersDue
            ? outbox.acquireAllPartnerships(node, LEASE)
            : outbox.acquirePartnerships(node, LEASE);
    if (remindersDue) {
      all.forEach(this::remind);
    }
    if (!remindersDue || !all.isEmpty()) { // a node that takes over the lease reminds at once
      round++;
    }
    new MailDeliveryRun(outbox, server.orElseThrow(), Optional.empty(), rate).deliver(all);
    all.forEach(this::recordNotices);
  }

  private void recordNotices(PartnershipId partnership) {
    try {
      casework.notices().recordDelivered(partnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Recording notices failed for " + partnership);
    }
  }

  private void remind(PartnershipId partnership) {
    try {
      casework.reminders().enqueue(partnership);
      casework.mail().updateInvitations(partnership);
      casework.learning().sendDueSurveys(partnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Queueing reminders failed for " + partnership);
    }
  }
}
