package org.candour.deploy.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.Concurrently;
import org.candour.deploy.fixture.TestNode;
import org.candour.deploy.jobs.SweepPacer;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A mail delivery run")
class MailDeliveryRunTest {
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final PersonId HANNAH = new PersonId("hannah");
  private static final int MEETINGS = 30;

  private static SmtpServerConfig server(int port) {
    return new SmtpServerConfig(
        "127.0.0.1",
        port,
        "none",
        Optional.empty(),
        "candour@example.org",
        URI.create("https://candour.example.org"),
        Duration.ofSeconds(5));
  }

  @Test
  void on_two_nodes_sends_each_mail_once_even_after_a_days_outage() throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    green.start();
    int port = green.getSmtp().getPort();
    green.stop();
    try (InstallationFixture own = InstallationFixture.create()) {
      TenantUser hannah = queueInvitations(own);
      runJob(own, port, NOW.plus(Duration.ofMinutes(5)));
      green = new GreenMail(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
      green.start();
      Instant tomorrow = NOW.plus(Duration.ofDays(1));
      Concurrently.runTwice(() -> runJob(own, port, tomorrow));
      runJob(own, port, tomorrow.plusSeconds(60));
      MimeMessage[] all = green.getReceivedMessages();
      assertEquals(MEETINGS, all.length);
      assertEquals(MEETINGS, Arrays.stream(all).map(MailDeliveryRunTest::id).distinct().count());
      assertFalse(own.at(tomorrow).mail().failed(hannah) > 0);
    } finally {
      green.stop();
    }
  }

  private static TenantUser queueInvitations(InstallationFixture own) {
    own.provisionKent(NOW, "Hannah Frost");
    TenantUser hannah = new TenantUser(KENT, HANNAH);
    own.actingAt(NOW).setEmail(hannah, HANNAH, "Hannah Frost", "hannah@example.org");
    for (int i = 0; i < MEETINGS; i++) {
      var start = new AtInstant(NOW.plus(Duration.ofDays(20L + i)));
      own.actingAt(NOW).book(hannah, "rapid-review-group", start);
    }
    return hannah;
  }

  @Test
  void a_long_run_takes_in_a_partnership_whose_email_becomes_due_meanwhile() throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    green.start();
    try (InstallationFixture own = InstallationFixture.create()) {
      queueInvitations(own);
      PartnershipId other = new PartnershipId("stockport");
      new TestNode(own, NOW).provisioner.open(other);
      Iterator<List<PartnershipId>> due = List.of(List.of(other), List.of(KENT)).iterator();
      AtomicLong minutes = new AtomicLong(5);
      InstantSource slow =
          () -> NOW.plus(Duration.ofMinutes(Math.min(8, minutes.incrementAndGet())));
      MailOutbox outbox =
          new MailOutbox(own.store(), new ReferenceDataCache(InstallationFixture.TEXTS), slow);

      new MailDeliveryRun(
              outbox, server(green.getSmtp().getPort()), Optional.empty(), SendRate.unlimited())
          .deliver(() -> due.hasNext() ? due.next() : List.of(), slow, new SweepPacer());

      assertEquals(MEETINGS, green.getReceivedMessages().length);
    } finally {
      green.stop();
    }
  }

  @Test
  void a_run_ends_after_five_minutes_and_the_next_sends_the_rest() throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    green.start();
    try (InstallationFixture own = InstallationFixture.create()) {
      queueInvitations(own);
      Instant later = NOW.plus(Duration.ofMinutes(5));
      int port = green.getSmtp().getPort();

      new MailDeliveryRun(
              new TestNode(own, later).outbox, server(port), Optional.empty(), SendRate.unlimited())
          .deliver(
              () -> List.of(KENT),
              () -> later.plus(Duration.ofMinutes(green.getReceivedMessages().length)),
              new SweepPacer());
      assertEquals(6, green.getReceivedMessages().length);

      runJob(own, port, later);
      assertEquals(MEETINGS, green.getReceivedMessages().length);
    } finally {
      green.stop();
    }
  }

  private static void runJob(InstallationFixture own, int port, Instant now) {
    MailOutbox outbox = new TestNode(own, now).outbox;
    new MailDeliveryRun(outbox, server(port), Optional.empty(), SendRate.unlimited())
        .deliver(() -> List.of(KENT), InstantSource.system(), new SweepPacer());
  }

  private static String id(MimeMessage mail) {
    try {
      return mail.getMessageID();
    } catch (jakarta.mail.MessagingException e) {
      throw new AssertionError(e);
    }
  }
}
