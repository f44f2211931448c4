package org.candour.deploy.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.deploy.publication.PublishingCase.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Message;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.MailView;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

@Tag("database")
@DisplayName("The notice of day one, by a real policy and a real mail server")
class NoticeDeliveryTest {
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final TenantUser HANNAH = new TenantUser(KENT, new PersonId("hannah"));
  private static final String STEP = "summaries-requested";

  private static InitialAppointment holder(String person, String agency, String post) {
    return InitialAppointment.ofPost(new PersonId(person), person, agency, post);
  }

  /** Returns each agency's contact. All have an email address, so that they can be notified. */
  private static List<InitialAppointment> contacts() {
    return Stream.of(
            "county-council",
            "kent-police",
            "icb",
            "hospitals",
            "community-health",
            "mental-health",
            "education",
            "district-councils",
            "probation",
            "youth-justice",
            "general-practice")
        .map(agency -> holder("of-" + agency, agency, "practice-review-contact"))
        .toList();
  }

  private static String referred(InstallationFixture own) {
    PartnershipProvisioner provisioner =
        new PartnershipProvisioner(
            own.store(), InstallationFixture.TEXTS, InstantSource.fixed(NOW));
    provisioner.open(KENT);
    provisioner.appoint(KENT, List.of(holder("hannah", "county-council", "partnership-manager")));
    for (InitialAppointment contact : contacts()) {
      String address = contact.name() + "@example.org";
      for (PeopleCommand command :
          List.of(
              new PersonCommand.NamePerson(contact.person(), contact.name(), Optional.of(address)),
              contact.toCommand(LocalDate.of(2026, 6, 1)))) {
        done(own.at(NOW).people().execute(HANNAH, command, CommandOptions.now()));
      }
    }
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            "rapid-review",
            "county-council",
            Map.of(
                "panel-notified", new Value.YesNo(true), "child-name", new Value.Text("Ida Quill")),
            Map.of(
                "national-reference", new Value.Text("N-1"),
                "initial-assessment", new Value.Text("Seen at home.")));
    return done(own.at(NOW).cases().refer(HANNAH, referral, CommandOptions.now())).reference();
  }

  private static void runJob(InstallationFixture own, int port, Instant now) {
    SmtpServerConfig server =
        new SmtpServerConfig(
            "127.0.0.1",
            port,
            "none",
            Optional.empty(),
            "candour@example.org",
            URI.create("https://candour.example.org"),
            Duration.ofSeconds(1));
    MailOutbox outbox =
        new MailOutbox(
            own.store(),
            new ReferenceDataCache(InstallationFixture.TEXTS),
            InstantSource.fixed(now));
    new MailDeliveryRun(outbox, server, Optional.empty())
        .deliver(() -> List.of(KENT), InstantSource.system());
    own.at(now).notices().recordDelivered(KENT);
  }

  private static StepStatus.State state(CaseView view) {
    return view.assessment()
        .review("review-1")
        .flatMap(review -> review.step(STEP))
        .orElseThrow()
        .state();
  }

  private static String to(MimeMessage[] all, String person) {
    return Arrays.stream(all)
        .filter(mail -> GreenMailUtil.getAddressList(recipients(mail)).contains(person + "@"))
        .map(GreenMailUtil::getWholeMessage)
        .filter(text -> text.contains("For your information"))
        .reduce("", String::concat);
  }

  private static jakarta.mail.Address[] recipients(MimeMessage mail) {
    try {
      return mail.getRecipients(Message.RecipientType.TO);
    } catch (jakarta.mail.MessagingException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void counts_as_given_when_the_server_accepts_it_and_not_while_it_is_unavailable()
      throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    green.start();
    int port = green.getSmtp().getPort();
    green.stop();
    try (InstallationFixture own = InstallationFixture.create()) {
      String reference = referred(own);
      done(
          own.at(NOW)
              .cases()
              .execute(
                  HANNAH,
                  reference,
                  new ProgressCommand.SendNotice("review-1", STEP),
                  CommandOptions.now()));
      runJob(own, port, NOW.plusSeconds(30));
      assertEquals(
          StepStatus.State.OPEN,
          state(own.at(NOW).cases().view(HANNAH, reference).orElseThrow()),
          "the mail server is away");

      green = new GreenMail(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
      green.start();
      Instant later = NOW.plus(Duration.ofHours(2));
      runJob(own, port, later);
      CaseView view = own.at(later).cases().view(HANNAH, reference).orElseThrow();
      assertEquals(StepStatus.State.MET, state(view));
      List<JournalEntry> given =
          view.history().stream()
              .filter(
                  entry ->
                      entry.event() instanceof StepDone stepDone && stepDone.notice().isPresent())
              .toList();
      assertEquals(1, given.size());
      assertEquals(new AtInstant(later), given.get(0).metadata().happened());

      MimeMessage[] all = green.getReceivedMessages();
      String council = to(all, "of-county-council");
      assertTrue(council.contains("Agency summaries requested"), council);
      assertTrue(council.contains("/p/kent/cases/" + reference), council);
      assertTrue(council.contains("Dear "), council);
      String police = to(all, "of-kent-police");
      assertTrue(police.contains("You do not have access"), police);
      assertFalse(police.contains(reference), police);
      assertFalse((council + police).contains("Quill"));
    } finally {
      green.stop();
    }
  }

  /** A mail server that rejects one recipient and stalls once on another. */
  private static final class UnreliableHandler implements MessageHandler {
    private final List<String> taken;
    private final AtomicBoolean hangs;
    private final CompletableFuture<Boolean> resumed;
    private String to = "";

    UnreliableHandler(List<String> taken, AtomicBoolean hangs, CompletableFuture<Boolean> resumed) {
      this.resumed = resumed;
      this.taken = taken;
      this.hangs = hangs;
    }

    @Override
    public void from(String from) {
      assertEquals("candour@example.org", from, "where a mail goes that comes back");
    }

    @Override
    public void recipient(String recipient) throws RejectException {
      if (recipient.startsWith("of-hospitals@")) {
        throw new RejectException(550, "5.1.1 No such user here");
      }
      if (recipient.startsWith("of-icb@") && hangs.getAndSet(false)) {
        resumed.join();
      }
      to = recipient;
    }

    @Override
    public String data(InputStream data) throws IOException {
      if (new String(data.readAllBytes(), UTF_8).contains("For your information")) {
        taken.add(to);
      }
      return null;
    }

    @Override
    public void done() {}
  }

  @Test
  void reaches_all_but_one_once_each_and_is_given_when_the_last_address_is_right()
      throws Exception {
    List<String> taken = new CopyOnWriteArrayList<>();
    AtomicBoolean hangs = new AtomicBoolean(true);
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    SMTPServer difficult =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory(context -> new UnreliableHandler(taken, hangs, resumed))
            .build();
    difficult.start();
    try (InstallationFixture own = InstallationFixture.create()) {
      String reference = referred(own);
      ProgressCommand.SendNotice notice = new ProgressCommand.SendNotice("review-1", STEP);
      done(own.at(NOW).cases().execute(HANNAH, reference, notice, CommandOptions.now()));
      int port = difficult.getPortAllocated();
      runJob(own, port, NOW.plusSeconds(30));
      assertFalse(hangs.get());
      Instant later = NOW.plus(Duration.ofMinutes(10));
      runJob(own, port, later);
      assertEquals(10, taken.size(), taken::toString);
      assertEquals(10, taken.stream().distinct().count());
      MailView left = own.at(later).mail().view(HANNAH).orElseThrow();
      assertEquals(1, left.notSent().size());
      assertEquals(MailFailure.REFUSED, left.notSent().get(0).why());
      assertEquals(
          StepStatus.State.OPEN,
          state(own.at(later).cases().view(HANNAH, reference).orElseThrow()));

      PersonId ward = new PersonId("of-hospitals");
      PersonCommand.NamePerson right =
          new PersonCommand.NamePerson(ward, "of-hospitals", Optional.of("ward@example.org"));
      done(own.at(later).people().execute(HANNAH, right, CommandOptions.now()));
      MailCommand.SendAgain again = new MailCommand.SendAgain(left.notSent().get(0).mail());
      done(own.at(later).mail().execute(HANNAH, again, CommandOptions.now()));
      runJob(own, port, later.plusSeconds(60));
      assertTrue(taken.contains("ward@example.org"), taken::toString);
      assertEquals(11, taken.size());
      assertEquals(
          StepStatus.State.MET,
          state(own.at(later.plusSeconds(90)).cases().view(HANNAH, reference).orElseThrow()));
    } finally {
      resumed.complete(true);
      difficult.stop();
    }
  }
}
