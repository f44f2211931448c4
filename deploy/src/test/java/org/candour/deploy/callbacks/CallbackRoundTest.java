package org.candour.deploy.callbacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.candour.casework.callbacks.CallbackDesk;
import org.candour.casework.callbacks.CallbackSecret;
import org.candour.casework.callbacks.CallbacksView;
import org.candour.casework.callbacks.OutgoingChanges;
import org.candour.casework.callbacks.OwnNetwork;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.secret.PartnershipKeys;
import org.candour.criteria.Value;
import org.candour.deploy.opening.Holder;
import org.candour.deploy.opening.OwnDatabase;
import org.candour.deploy.opening.PartnershipOpening;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The webhook receiver is a local server that the test starts. */
@Tag("database")
@DisplayName("A webhook delivery run")
class CallbackRoundTest {
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final PersonId HANNAH = new PersonId("hannah");
  private static final Who WHO = new Who(KENT, HANNAH);
  private static final URI SERVICE = URI.create("https://candour.example.org");
  private static final PartnershipKeys KEYS = new PartnershipKeys(Octets.of(new byte[32]));
  private static final OwnNetwork ALLOWING = CallbackConfig.network("localhost, 127.0.0.1");
  private static final int CASES = 10;

  private static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> it) {
      return it.now();
    }
    throw new AssertionError(outcome);
  }

  private static CallbackDesk desk(OwnDatabase own, Instant now, OwnNetwork network) {
    return new CallbackDesk(
        own.store(), new Policies(OwnDatabase.TEXTS), InstantSource.fixed(now), KEYS, network);
  }

  private static CallbackRequest request(OwnNetwork network) {
    return new CallbackRequest(
        network, (SSLSocketFactory) SSLSocketFactory.getDefault(), Duration.ofSeconds(2));
  }

  private static void round(OwnDatabase own, Instant now, OwnNetwork network) {
    OutgoingChanges outgoing =
        new OutgoingChanges(
            own.store(), new Policies(OwnDatabase.TEXTS), InstantSource.fixed(now), KEYS);
    new CallbackRound(outgoing, request(network), SERVICE).tell(List.of(KENT));
  }

  private static void refer(OwnDatabase own, int number) {
    done(
        own.at(NOW.plusSeconds(number))
            .cases()
            .refer(
                WHO,
                new Command.Refer(
                    "rapid-review",
                    "county-council",
                    Map.of("panel-notified", new Value.YesNo(true)),
                    Map.of(
                        "national-reference", new Value.Text("N-1"),
                        "initial-assessment", new Value.Text("A fall."))),
                Terms.now()));
  }

  @Test
  void by_two_nodes_at_once_tells_each_change_once_signed_and_after_a_day_away() throws Exception {
    try (ToldServer server = ToldServer.start();
        OwnDatabase own = OwnDatabase.start()) {
      server.answer(503);
      PartnershipOpening opening =
          new PartnershipOpening(own.store(), OwnDatabase.TEXTS, InstantSource.fixed(NOW));
      opening.open(KENT);
      opening.appoint(
          KENT,
          List.of(Holder.ofPost(HANNAH, "Hannah Frost", "county-council", "partnership-manager")));
      Command.TellProgram tell =
          new Command.TellProgram(server.address().toString(), Set.of("case-referred"));
      assertInstanceOf(
          Outcome.Refused.class,
          desk(own, NOW, CallbackConfig.network("")).on(WHO, tell, Terms.now()));
      CallbacksView set = done(desk(own, NOW, ALLOWING).on(WHO, tell, Terms.now()));
      CallbackSecret first = set.made().orElseThrow().secret();
      for (int i = 0; i < CASES; i++) {
        refer(own, i);
      }
      round(own, NOW.plusSeconds(60), ALLOWING);
      assertEquals(1, server.told().size(), "a server that cannot now is left alone");
      server.answer(204);
      CallbackSecret second =
          done(desk(own, NOW.plusSeconds(90), ALLOWING)
                  .on(
                      WHO,
                      new Command.RenewCallbackSecret(set.programs().get(0).callback()),
                      Terms.now()))
              .made()
              .orElseThrow()
              .secret();
      Instant later = NOW.plus(Duration.ofHours(20));
      ExecutorService nodes = Executors.newFixedThreadPool(2);
      Callable<Boolean> node =
          () -> {
            round(own, later, ALLOWING);
            return true;
          };
      for (Future<Boolean> one : nodes.invokeAll(List.of(node, node))) {
        assertTrue(one.get());
      }
      nodes.shutdown();
      round(own, later.plusSeconds(60), ALLOWING);
      List<ToldServer.Told> all = server.told().subList(1, server.told().size());
      assertEquals(CASES + 1, all.size(), "the first message, and each referral");
      assertEquals(CASES + 1, all.stream().map(its -> its.header("webhook-id")).distinct().count());
      for (ToldServer.Told told : all) {
        long second1970 = Long.parseLong(told.header("webhook-timestamp"));
        String id = told.header("webhook-id");
        assertEquals(
            second.sign(id, second1970, told.body())
                + " "
                + first.sign(id, second1970, told.body()),
            told.header("webhook-signature"));
        JsonNode body = new ObjectMapper().readTree(told.body());
        assertEquals(id, body.path("id").asText());
        assertTrue(body.path("link").asText().startsWith(SERVICE + "/api/partnerships/kent/"));
      }
      assertEquals(0, desk(own, later, ALLOWING).failed(WHO));
      refer(own, CASES);
      round(own, later.plusSeconds(120), CallbackConfig.network(""));
      assertEquals(CASES + 2, server.told().size(), "nothing goes where it is allowed no more");
      CallbacksView left = desk(own, later, ALLOWING).view(WHO).orElseThrow();
      assertTrue(left.notTold().get(0).why().contains("own network"), left::toString);
      assertEquals(1, desk(own, later, ALLOWING).failed(WHO));
    }
  }

  @Test
  void looks_at_where_a_name_leads_when_it_connects() throws Exception {
    try (ServerSocket here = listening()) {
      URI named = URI.create("http://localhost:" + here.getLocalPort() + "/told");
      assertThrows(
          CallbackRequest.Inside.class,
          () -> request(CallbackConfig.network("127.0.0.1")).post(named, Map.of(), "{}"));
      here.setSoTimeout(300);
      assertThrows(SocketTimeoutException.class, here::accept, "not even a connection was made");
    }
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  @Test
  void follows_nothing() throws Exception {
    try (ToldServer server = ToldServer.start()) {
      server.answer(302);
      assertEquals(302, request(ALLOWING).post(server.address(), Map.of(), "{}"));
      assertEquals(1, server.told().size());
    }
  }

  @Test
  void waits_for_nobody_who_answers_letter_by_letter() throws Exception {
    try (ServerSocket here = listening()) {
      URI slow = URI.create("http://127.0.0.1:" + here.getLocalPort() + "/told");
      Thread program = new Thread(() -> answerSlowly(here), "slow program");
      program.start();
      long begun = System.nanoTime();
      assertThrows(IOException.class, () -> request(ALLOWING).post(slow, Map.of(), "{}"));
      assertTrue(Duration.ofNanos(System.nanoTime() - begun).toSeconds() < 5);
      program.join();
    }
  }

  private static void answerSlowly(ServerSocket here) {
    try (Socket caller = here.accept()) {
      for (int letter = 0; letter < 100; letter++) {
        caller.getOutputStream().write('H');
        Thread.sleep(100);
      }
    } catch (IOException gone) {
      // the client timed out
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void trusts_a_certificate_for_the_very_host_and_no_other() throws Exception {
    SSLContext certified = ToldServer.certified("localhost");
    try (ToldServer server = ToldServer.encrypted(certified)) {
      CallbackRequest trusting =
          new CallbackRequest(ALLOWING, certified.getSocketFactory(), Duration.ofSeconds(5));
      URI right = URI.create("https://localhost:" + server.port() + "/told?key=a");
      URI other = URI.create("https://127.0.0.1:" + server.port() + "/told");
      assertEquals(200, trusting.post(right, Map.of("webhook-id", "m1"), "{}"));
      assertEquals("/told?key=a", server.told().get(0).path());
      assertThrows(IOException.class, () -> trusting.post(other, Map.of(), "{}"));
      assertThrows(IOException.class, () -> request(ALLOWING).post(right, Map.of(), "{}"));
      assertEquals(1, server.told().size());
    }
  }
}
