package org.candour.deploy.callbacks;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLSocketFactory;
import org.candour.casework.callbacks.OutgoingChanges;
import org.candour.casework.callbacks.OwnNetwork;
import org.candour.deploy.start.JobRounds;
import org.eclipse.microprofile.config.Config;

/**
 * Background job that delivers queued webhooks, on one node at a time. Disabled unless the public
 * URL is configured, because every payload contains a link.
 */
@ApplicationScoped
public class CallbackJob {
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration LEASE = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final String node = UUID.randomUUID().toString();
  private final OutgoingChanges outgoing;
  private final OwnNetwork network;
  private final Optional<URI> service;
  private final JobRounds rounds;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected CallbackJob() {
    this.outgoing = null;
    this.network = null;
    this.service = null;
    this.rounds = null;
  }

  @Inject
  public CallbackJob(
      OutgoingChanges outgoing, OwnNetwork network, Config config, JobRounds rounds) {
    this.outgoing = outgoing;
    this.network = network;
    this.service = config.getOptionalValue("candour.address.public", String.class).map(URI::create);
    this.rounds = rounds;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    if (service.isPresent()) {
      rounds.begin(PAUSE, this::round, "no program was told in this round; it is tried again soon");
    }
  }

  private void round() {
    SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
    new CallbackRound(outgoing, new CallbackRequest(network, tls, PATIENCE), service.orElseThrow())
        .tell(outgoing.turn(node, LEASE));
  }
}
