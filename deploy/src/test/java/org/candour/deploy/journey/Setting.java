package org.candour.deploy.journey;

import com.icegreen.greenmail.util.GreenMail;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.mail.SecondMailNode;
import org.candour.deploy.simulation.SimulatedPartnership;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;

/** The running service on which journeys are played, with a new partnership for each policy. */
final class Setting implements AutoCloseable {
  /** The demo already has partnerships with the policies' own ids. */
  private static final String ID_PREFIX = "walk-";

  private final Map<String, SimulatedPartnership> partnerships = new HashMap<>();
  private final ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
  private final GreenMail mailServer;
  private final URI home;
  private Properties service;
  private CloseableStore store;

  /**
   * @param service the service's system properties, which give its database and its clock
   */
  Setting(URI home, Properties service, GreenMail mailServer) {

    this.home = home;
    this.mailServer = mailServer;
    this.service = service;
    store = connect();
  }

  private CloseableStore connect() {
    return StandaloneStoreFactory.open(jdbc("url"), jdbc("user"), jdbc("password"), 2);
  }

  private String jdbc(String name) {
    return service.getProperty("candour.jdbc." + name);
  }

  /** Follows the service after it has been started again at the same address. */
  void reconnect(Properties restarted) {
    store.close();
    service = restarted;
    store = connect();
    partnerships.replaceAll((policy, partnership) -> partnership.reopened(store));
  }

  URI home() {
    return home;
  }

  Duration clockOffset() {
    return Duration.parse(service.getProperty("candour.demonstration.clock-offset"));
  }

  InstantSource clock() {
    return () -> Instant.now().plus(clockOffset());
  }

  SimulatedPartnership partnership(String policy) {
    return partnerships.computeIfAbsent(
        policy,
        id -> SimulatedPartnership.open(store, clock(), ID_PREFIX + id, Policies.named(id)));
  }

  /** Returns the address that a partnership puts on its website. */
  URI publicForm(String policy) {
    return home.resolve("/public/" + partnership(policy).id() + "/refer");
  }

  /**
   * Sends a partnership's emails now. They normally wait a few minutes, to go as a digest. One
   * delivery may not be enough, because it stops at an email that the demo's own job is sending.
   */
  void deliverMail(String policy) {
    String id = partnership(policy).id();
    URI publicUrl = URI.create("http://" + home.getAuthority());
    var node = new SecondMailNode(store, clock(), mailServer.getSmtp().getPort(), publicUrl);
    String waiting = " where partnership = ? and state = 'waiting'";
    try (Connection database =
            DriverManager.getConnection(jdbc("url"), jdbc("user"), jdbc("password"));
        PreparedStatement hurry =
            database.prepareStatement(
                "update outbox set put_at = put_at - interval 15 minute, next_at = next_at - interval 15 minute"
                    + waiting);
        PreparedStatement unsent =
            database.prepareStatement(
                "select 1 from outbox"
                    + waiting
                    + " and greatest(put_at + interval 15 minute, next_at) <= ?")) {
      hurry.setString(1, id);
      hurry.executeUpdate();
      unsent.setString(1, id);
      unsent.setObject(2, LocalDateTime.ofInstant(clock().instant(), ZoneOffset.UTC));
      Polling.until(
          "the emails have gone",
          () -> {
            node.deliver(new PartnershipId(id), cache);
            return !unsent.executeQuery().next();
          });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the link in a person's newest email about a case. */
  Optional<URI> emailedLink(String person, String reference) {
    return Inbox.link(
        List.of(mailServer.getReceivedMessages()),
        SimulatedPartnership.emailAddress(person),
        reference);
  }

  /** Accepts the invitation in the newest email to this person. */
  void acceptInvitation(String policy, String person) {
    String address = SimulatedPartnership.emailAddress(person);
    deliverMail(policy);
    String path =
        Inbox.link(List.of(mailServer.getReceivedMessages()), address, "/join/")
            .orElseThrow(() -> new AssertionError("No invitation has reached " + address))
            .getPath();
    partnership(policy).acceptInvitation(person, path.substring(path.lastIndexOf('/') + 1));
  }

  @Override
  public void close() {
    store.close();
  }
}
