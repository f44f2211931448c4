package org.candour.deploy.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.mail.MailView;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.request.Policies;
import org.candour.criteria.Value;
import org.candour.deploy.opening.Holder;
import org.candour.deploy.opening.OwnDatabase;
import org.candour.deploy.opening.PartnershipOpening;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening.StepDone;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

@Tag("database")
@DisplayName("The notice of day one, by a real policy and a real mail server")
class NoticeRoundTest {
  private static final Instant NOW = Instant.parse("2026-06-01T09:00:00Z");
  private static final PartnershipId KENT = new PartnershipId("kent");
  private static final Who HANNAH = new Who(KENT, new PersonId("hannah"));
  private static final String STEP = "summaries-requested";

  private static <T> T done(Outcome<T> outcome) {
    assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
    return ((Outcome.Done<T>) outcome).now();
  }

  private static Holder holder(String person, String agency, String post) {
    return Holder.ofPost(new PersonId(person), person, agency, post);
  }

  /** Returns each agency's contact. All have an email address, so that they can be notified. */
  private static List<Holder> contacts() {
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
            "youth-justice")
        .map(agency -> holder("of-" + agency, agency, "practice-review-contact"))
        .toList();
  }

  private static String referred(OwnDatabase own) {
    PartnershipOpening opening =
        new PartnershipOpening(own.store(), OwnDatabase.TEXTS, InstantSource.fixed(NOW));
    opening.open(KENT);
    opening.appoint(KENT, List.of(holder("hannah", "county-council", "partnership-manager")));
    for (Holder contact : contacts()) {
      String address = contact.name() + "@example.org";
      for (Command.OnPeople command :
          List.of(
              new Command.NamePerson(contact.person(), contact.name(), Optional.of(address)),
              contact.from(LocalDate.of(2026, 6, 1)))) {
        done(own.at(NOW).people().on(HANNAH, command, Terms.now()));
      }
    }
    Command.Refer referral =
        new Command.Refer(
            "rapid-review",
            "county-council",
            Map.of(
                "panel-notified", new Value.YesNo(true), "child-name", new Value.Text("Ida Quill")),
            Map.of(
                "national-reference", new Value.Text("N-1"),
                "initial-assessment", new Value.Text("Seen at home.")));
    return done(own.at(NOW).cases().refer(HANNAH, referral, Terms.now())).reference();
  }

  private static void round(OwnDatabase own, int port, Instant now) {
    MailServer server =
        new MailServer(
            "127.0.0.1",
            port,
            "none",
            Optional.empty(),
            "candour@example.org",
            URI.create("https://candour.example.org"),
            Duration.ofSeconds(1));
    OutgoingMail outgoing =
        new OutgoingMail(own.store(), new Policies(OwnDatabase.TEXTS), InstantSource.fixed(now));
    new MailRound(outgoing, server, Optional.empty()).deliver(List.of(KENT));
    own.at(now).notices().record(KENT);
  }

  private static StepStanding.State state(CaseView view) {
    return view.assessment()
        .review("review-1")
        .flatMap(its -> its.step(STEP))
        .orElseThrow()
        .state();
  }

  private static String to(MimeMessage[] all, String person) {
    return Arrays.stream(all)
        .filter(mail -> GreenMailUtil.getAddressList(recipients(mail)).contains(person + "@"))
        .map(GreenMailUtil::getWholeMessage)
        .filter(text -> text.contains("You are told of this"))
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
  void counts_as_given_when_the_server_took_it_and_not_while_it_is_away() throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    green.start();
    int port = green.getSmtp().getPort();
    green.stop();
    try (OwnDatabase own = OwnDatabase.start()) {
      String reference = referred(own);
      done(
          own.at(NOW)
              .cases()
              .on(HANNAH, reference, new Command.SendNotice("review-1", STEP), Terms.now()));
      round(own, port, NOW.plusSeconds(30));
      assertEquals(
          StepStanding.State.OPEN,
          state(own.at(NOW).cases().view(HANNAH, reference).orElseThrow()),
          "the mail server is away");

      green = new GreenMail(new ServerSetup(port, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
      green.start();
      Instant later = NOW.plus(Duration.ofHours(2));
      round(own, port, later);
      CaseView view = own.at(later).cases().view(HANNAH, reference).orElseThrow();
      assertEquals(StepStanding.State.MET, state(view));
      List<Entry> given =
          view.history().stream()
              .filter(entry -> entry.what() instanceof StepDone it && it.notice().isPresent())
              .toList();
      assertEquals(1, given.size());
      assertEquals(new At(later), given.get(0).stamp().happened());

      MimeMessage[] all = green.getReceivedMessages();
      String council = to(all, "of-county-council");
      assertTrue(council.contains("Agency summaries asked for"), council);
      assertTrue(council.contains("/p/kent/cases/" + reference), council);
      assertTrue(council.contains("Nobody reads replies"), council);
      String police = to(all, "of-kent-police");
      assertTrue(police.contains("ask the business unit"), police);
      assertFalse(police.contains(reference), police);
      assertFalse((council + police).contains("Quill"));
    } finally {
      green.stop();
    }
  }

  /** A mail server that rejects one of the ten recipients and stalls once on another. */
  private static final class Difficult implements MessageHandler {
    private final List<String> taken;
    private final AtomicBoolean hangs;
    private String to = "";

    Difficult(List<String> taken, AtomicBoolean hangs) {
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
        sleep();
      }
      to = recipient;
    }

    private static void sleep() {
      try {
        Thread.sleep(3_000);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public String data(InputStream data) throws IOException {
      if (new String(data.readAllBytes(), UTF_8).contains("You are told of this")) {
        taken.add(to);
      }
      return null;
    }

    @Override
    public void done() {}
  }

  @Test
  void reaches_nine_of_ten_each_once_and_is_given_when_the_tenth_address_is_right()
      throws Exception {
    List<String> taken = new CopyOnWriteArrayList<>();
    AtomicBoolean hangs = new AtomicBoolean(true);
    SMTPServer difficult =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory(context -> new Difficult(taken, hangs))
            .build();
    difficult.start();
    try (OwnDatabase own = OwnDatabase.start()) {
      String reference = referred(own);
      Command.SendNotice notice = new Command.SendNotice("review-1", STEP);
      done(own.at(NOW).cases().on(HANNAH, reference, notice, Terms.now()));
      int port = difficult.getPortAllocated();
      round(own, port, NOW.plusSeconds(30));
      assertFalse(hangs.get());
      Instant later = NOW.plus(Duration.ofMinutes(10));
      round(own, port, later);
      assertEquals(9, taken.size(), taken::toString);
      assertEquals(9, taken.stream().distinct().count());
      MailView left = own.at(later).mail().view(HANNAH).orElseThrow();
      assertEquals(1, left.notSent().size());
      assertEquals(WhyNotSent.REFUSED, left.notSent().get(0).why());
      assertEquals(
          StepStanding.State.OPEN,
          state(own.at(later).cases().view(HANNAH, reference).orElseThrow()));

      PersonId ward = new PersonId("of-hospitals");
      Command.NamePerson right =
          new Command.NamePerson(ward, "of-hospitals", Optional.of("ward@example.org"));
      done(own.at(later).people().on(HANNAH, right, Terms.now()));
      Command.SendAgain again = new Command.SendAgain(left.notSent().get(0).mail());
      done(own.at(later).mail().on(HANNAH, again, Terms.now()));
      round(own, port, later.plusSeconds(60));
      assertTrue(taken.contains("ward@example.org"), taken::toString);
      assertEquals(10, taken.size());
      assertEquals(
          StepStanding.State.MET,
          state(own.at(later.plusSeconds(90)).cases().view(HANNAH, reference).orElseThrow()));
    } finally {
      difficult.stop();
    }
  }
}
