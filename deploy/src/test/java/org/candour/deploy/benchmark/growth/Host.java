package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.admin.InstallationFixture.TEXTS;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.candour.api.people.auth.TokenIssuer;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;
import org.candour.proof.ByteString;

/**
 * Does what an operator and an identity provider would do for a running demo: it opens empty
 * partnerships with MK Together's policy, and signs their people in.
 */
final class Host implements AutoCloseable {
  private static final String POLICY = "mk-together";
  private static final String AUDIENCE = "candour";
  private static final Duration DAY = Duration.ofDays(1);

  private final Client client;
  private final InstantSource clock;
  private final CloseableStore store;
  private final TokenIssuer tokens;
  private final String formToken;

  /**
   * Connects to a demo.
   *
   * @param settings the demo's system properties
   */
  Host(URI service, Properties settings) throws IOException, InterruptedException {
    client = Client.of(service);
    formToken = DemoSignInClient.of(client.http(), service).formToken();
    clock =
        InstantSource.offset(
            InstantSource.system(),
            Duration.parse(settings.getProperty("candour.demonstration.clock-offset", "PT0S")));
    tokens =
        new TokenIssuer(
            settings.getProperty("candour.demonstration.signing-key"),
            settings.getProperty("mp.jwt.verify.issuer"),
            AUDIENCE);
    store =
        StandaloneStoreFactory.open(
            settings.getProperty("candour.jdbc.url"),
            settings.getProperty("candour.jdbc.user"),
            settings.getProperty("candour.jdbc.password"),
            2);
  }

  /** Opens a partnership, and returns the first member of its business unit. */
  User open() {
    String id = "growth-" + UUID.randomUUID().toString().substring(0, 8);
    PartnershipId partnership = new PartnershipId(id);
    ByteString text =
        ByteString.utf8(
            TEXTS
                .bundled()
                .get(POLICY)
                .utf8()
                .replaceFirst("(?m)^partnership: .*", "partnership: " + id));
    Framework framework = TEXTS.published(text);
    store.inTransactionWithRetry(
        tx -> {
          TenantProvisioner.open(tx, partnership, framework, text, now());
          return partnership;
        });
    PersonId manager = new PersonId(id + "-manager");
    new PartnershipProvisioner(store, TEXTS, clock)
        .appoint(
            partnership,
            List.of(InitialAppointment.ofPost(manager, "Mo Field", "mkcc", "mk-together-team")),
            framework.inForceFrom());
    return signIn(id, manager.value());
  }

  User signIn(String partnership, String id) {
    PersonId person = new PersonId(id);
    String session =
        new SessionService(store, clock, new SessionLimits(DAY, DAY, Duration.ZERO, DAY))
            .begin(person, Optional.empty())
            .value();
    // The server checks tokens against the system clock, even if the demo's is moved.
    String token = tokens.issue(person, Instant.now());
    return new User(
        client, partnership, id, token, "candour-form=" + formToken + "; candour=" + session);
  }

  /** Stores reviews as an import of history does. */
  void saveHistory(String partnership, List<PastReview> reviews) {
    store.inTransactionWithRetry(
        tx -> {
          tx.repository(HistoryRepository.class).save(new PartnershipId(partnership), reviews);
          return reviews;
        });
  }

  /** Returns the time by the demo's clock. */
  Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MICROS);
  }

  @Override
  public void close() {
    store.close();
  }
}
