package org.candour.deploy.mail;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.work.reminders.NoticeService;
import org.candour.deploy.jobs.PeriodicJob;
import org.candour.deploy.jobs.SweepPacer;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Background job that sends queued email and records the notices thereby given. Runs on one node at
 * a time, with one SMTP connection per run, and is disabled if no mail server is configured.
 *
 * <p>Correctness does not depend on the lease, because each email is claimed before it is sent.
 */
@SingletonBean
public class MailJob extends PeriodicJob {
  private static final Logger LOG = Logger.getLogger(MailJob.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private static final Duration LEASE = Duration.ofMinutes(1);

  /** How often to look for notices that were sent just before a node failed. */
  private static final Duration NOTICE_INTERVAL = Duration.ofMinutes(5);

  private final String node = UUID.randomUUID().toString();
  private final MailOutbox outbox;
  private final NoticeService noticeService;
  private final InstantSource clock;
  private final Optional<SmtpServerConfig> server;
  private final SendRate rate;
  private final SweepPacer pacer;
  private Instant nextNoticeCheck = Instant.MIN;

  @Inject
  public MailJob(
      MailOutbox outbox,
      NoticeService noticeService,
      InstantSource clock,
      SweepPacer pacer,
      Config config) {
    super("mail", INTERVAL);
    this.outbox = outbox;
    this.noticeService = noticeService;
    this.clock = clock;
    this.pacer = pacer;
    this.server = SmtpServerConfig.of(name -> config.getOptionalValue(name, String.class));
    this.rate =
        config
            .getOptionalValue("candour.mail.rate", Integer.class)
            .map(perMinute -> new SendRate(perMinute, InstantSource.system()))
            .orElseGet(SendRate::unlimited);
  }

  @Override
  public boolean isEnabled() {
    return server.isPresent();
  }

  @Override
  public void run() {
    new MailDeliveryRun(outbox, server.orElseThrow(), Optional.empty(), rate)
        .deliver(() -> outbox.acquirePartnerships(node, LEASE), clock, pacer)
        .forEach(this::recordNotices);
    Instant now = Clocks.now(clock);
    if (!now.isBefore(nextNoticeCheck)) {
      outbox.acquirePartnershipsWithNotices(node, LEASE).forEach(this::recordNotices);
      nextNoticeCheck = now.plus(NOTICE_INTERVAL);
    }
  }

  private void recordNotices(PartnershipId partnership) {
    try {
      noticeService.recordDelivered(partnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Recording notices failed for " + partnership);
    }
  }
}
