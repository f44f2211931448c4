package org.candour.deploy.webhooks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLSocketFactory;
import org.candour.application.webhooks.SsrfGuard;
import org.candour.application.webhooks.WebhookOutbox;
import org.candour.deploy.jobs.FixedDelayJobScheduler;
import org.eclipse.microprofile.config.Config;

/**
 * Background job that delivers queued webhooks, on one node at a time. Disabled unless the public
 * URL is configured, because every payload contains a link.
 */
@ApplicationScoped
public class WebhookJob {
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration LEASE = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final String node = UUID.randomUUID().toString();
  private final WebhookOutbox outgoing;
  private final SsrfGuard network;
  private final Optional<URI> service;
  private final FixedDelayJobScheduler rounds;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected WebhookJob() {
    this.outgoing = null;
    this.network = null;
    this.service = null;
    this.rounds = null;
  }

  @Inject
  public WebhookJob(
      WebhookOutbox outgoing, SsrfGuard network, Config config, FixedDelayJobScheduler rounds) {
    this.outgoing = outgoing;
    this.network = network;
    this.service = config.getOptionalValue("candour.address.public", String.class).map(URI::create);
    this.rounds = rounds;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    if (service.isPresent()) {
      rounds.start(
          PAUSE, this::runOnce, "no program was told in this round; it is tried again soon");
    }
  }

  private void runOnce() {
    SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
    new WebhookDeliveryRun(
            outgoing, new WebhookHttpClient(network, tls, TIMEOUT), service.orElseThrow())
        .deliver(outgoing.acquirePartnerships(node, LEASE));
  }
}
