package org.candour.deploy.mail;

import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.work.reminders.NoticeService;
import org.candour.deploy.jobs.SweepPacer;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Sends a partnership's emails as another node would, without waiting for the next run of the job.
 */
public record SecondMailNode(Store store, InstantSource clock, int smtpPort, URI publicUrl) {
  public void deliver(PartnershipId partnership, ReferenceDataCache cache) {
    SmtpServerConfig server =
        new SmtpServerConfig(
            "127.0.0.1",
            smtpPort,
            "none",
            Optional.empty(),
            "candour@example.org",
            publicUrl,
            Duration.ofMinutes(1));
    new MailDeliveryRun(
            new MailOutbox(store, cache, clock), server, Optional.empty(), SendRate.unlimited())
        .deliver(() -> List.of(partnership), clock, new SweepPacer());
    new NoticeService(new QueryRunner(store, cache, clock)).recordDelivered(partnership);
  }
}
