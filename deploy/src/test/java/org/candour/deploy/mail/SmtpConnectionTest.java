package org.candour.deploy.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailSender;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.messaging.mail.RenderedMail.Invitation;
import org.candour.deploy.fixture.SelfSignedCertificate;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.meetings.MeetingDetails;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;

@DisplayName("A mail that goes to a mail server")
class SmtpConnectionTest {
  private static final String HERE = "127.0.0.1";
  private static final AtInstant STARTS = new AtInstant(Instant.parse("2026-07-14T09:00:00Z"));

  private static SmtpServerConfig server(
      int port, String encryption, Optional<SmtpServerConfig.Login> login) {
    return new SmtpServerConfig(
        HERE,
        port,
        encryption,
        login,
        "candour@example.org",
        URI.create("https://candour.example.org"),
        Duration.ofSeconds(2));
  }

  private static SmtpConnection connect(int port, String encryption) throws Exception {
    return SmtpConnection.connect(server(port, encryption, Optional.empty()), none());
  }

  private static RenderedMail mail(String to, Optional<Invitation> invitation) {
    return new RenderedMail(
        new PartnershipId("northshire"),
        "01kexwjwmvj7kbtrws5kzrqfh0",
        new PersonId("ann"),
        "Siân O’Brien \"Ann\"\r\nBcc: all@example.org",
        to,
        "Northshire & Partners",
        new MailSender("Grace Adeyemi", "Business Manager", "Telephone: 01632 960 001", "ring me"),
        List.of(
            MailItem.of(
                MailKind.YOURS,
                "Action needed (NS-2026-0001)",
                "Ask the <agencies> by Thursday 15 January.",
                MailItem.Link.to("Open the case", "cases", "NS-2026-0001"))),
        List.of("Ring us on 01234 567890."),
        invitation,
        Optional.empty());
  }

  private static Invitation invitation(int number, boolean off) {
    return new Invitation(
        "01kexwjwmvj7kbtrws5kzrqfh1",
        "panel",
        number,
        off ? Invitation.Kind.CANCELLED : Invitation.Kind.INVITED,
        STARTS,
        MeetingMode.REMOTE,
        "Review Panel; for the learning, and the safeguarding, of children and of adults at risk",
        new MeetingDetails(
            "https://video.example.org/join?panel=1,2&word=" + "a".repeat(80), "", Optional.of(90)),
        Optional.empty(),
        Invitation.Reply.NEEDED);
  }

  /** Sends the email and returns what an unencrypted mail server received. */
  private static MimeMessage received(RenderedMail mail) throws Exception {
    GreenMail green = new GreenMail(new ServerSetup(0, HERE, ServerSetup.PROTOCOL_SMTP));
    green.start();
    try (SmtpConnection relay = connect(green.getSmtp().getPort(), "none")) {
      assertEquals(Optional.empty(), relay.send(mail));
      assertEquals(1, green.getReceivedMessages().length);
      return green.getReceivedMessages()[0];
    } finally {
      green.stop();
    }
  }

  private static Optional<javax.net.ssl.SSLSocketFactory> none() {
    return Optional.empty();
  }

  private static String text(BodyPart part) throws Exception {
    try (InputStream content = part.getInputStream()) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void says_the_same_as_text_and_as_html_with_a_link() throws Exception {
    MimeMessage mail = received(mail("ann@example.org", Optional.empty()));
    assertEquals("<01kexwjwmvj7kbtrws5kzrqfh0@candour.example.org>", mail.getMessageID());
    assertEquals("Action needed (NS-2026-0001)", mail.getSubject());
    assertEquals("auto-generated", mail.getHeader("Auto-Submitted", null));
    assertEquals(1, mail.getAllRecipients().length, "a name is no way to another recipient");
    MimeMultipart both = (MimeMultipart) mail.getContent();
    assertEquals(2, both.getCount());
    String link = "https://candour.example.org/p/northshire/cases/NS-2026-0001";
    for (int i = 0; i < 2; i++) {
      String text = text(both.getBodyPart(i));
      assertThat(text).contains(link).containsOnlyOnce("https://");
      assertThat(text)
          .containsSubsequence(
              "Dear Si", "Grace Adeyemi", "Business Manager", "Northshire", "01632 960 001");
      assertTrue(text.contains("by Thursday 15 January"), text);
      assertTrue(text.contains("Ring us on 01234 567890."), text);
    }
    assertTrue(text(both.getBodyPart(1)).contains("Ask the &lt;agencies&gt;"));
  }

  @Test
  void carries_a_calendar_invitation_that_can_be_moved_and_cancelled() throws Exception {
    for (Invitation sent : List.of(invitation(0, false), invitation(2, true))) {
      MimeMultipart mixed =
          (MimeMultipart) received(mail("ann@example.org", Optional.of(sent))).getContent();
      MimeMultipart either = (MimeMultipart) mixed.getBodyPart(0).getContent();
      BodyPart calendar = either.getBodyPart(2);
      String method = sent.cancelled() ? "CANCEL" : "REQUEST";
      assertTrue(calendar.getContentType().contains("method=" + method), calendar.getContentType());
      assertEquals(text(calendar), text(mixed.getBodyPart(1)), "the same as a file");
      assertEquals("invite.ics", mixed.getBodyPart(1).getFileName());
      for (String line : text(calendar).split("\r\n", -1)) {
        assertTrue(line.length() <= 75, line);
      }
      ICalendar read = Biweekly.parse(text(calendar)).first();
      VEvent event = read.getEvents().get(0);
      assertEquals(method, read.getMethod().getValue());
      assertEquals("01kexwjwmvj7kbtrws5kzrqfh1@candour.example.org", event.getUid().getValue());
      assertEquals(sent.number(), event.getSequence().getValue());
      assertEquals(sent.title(), event.getSummary().getValue());
      assertEquals(Date.from(STARTS.start()), event.getDateStart().getValue());
      assertEquals(Date.from(STARTS.start().plusSeconds(90 * 60)), event.getDateEnd().getValue());
      assertEquals(sent.details().link(), event.getLocation().getValue());
      assertTrue(
          event.getDescription().getValue().startsWith("Join online: " + sent.details().link()));
      assertEquals(1, event.getAttendees().size());
      assertEquals("ann@example.org", event.getAttendees().get(0).getEmail());
      assertEquals("candour@example.org", event.getOrganizer().getEmail());
      assertEquals(sent.cancelled(), event.getStatus().isCancelled());
    }
  }

  /** A mail server that rejects an unknown recipient permanently and a full mailbox temporarily. */
  private static class RejectingHandler implements MessageHandler {
    private final List<String> taken;

    RejectingHandler(List<String> taken) {
      this.taken = taken;
    }

    @Override
    public void from(String from) {}

    @Override
    public void recipient(String recipient) throws RejectException {
      if (recipient.startsWith("gone@")) {
        throw new RejectException(550, "5.1.1 No such user here");
      }
      if (recipient.startsWith("full@")) {
        throw new RejectException(452, "4.2.2 Mailbox full");
      }
      taken.add(recipient);
    }

    @Override
    public String data(InputStream data) throws java.io.IOException, RejectException {
      data.readAllBytes();
      if (taken.remove("over@example.org")) {
        throw new RejectException(554, "5.2.0 The sender is over its daily limit");
      }
      return null;
    }

    @Override
    public void done() {}
  }

  @Test
  void to_a_rejected_address_does_not_block_the_others() throws Exception {
    List<String> taken = new ArrayList<>();
    SMTPServer choosy =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory((MessageContext context) -> new RejectingHandler(taken))
            .build();
    choosy.start();
    try (SmtpConnection relay = connect(choosy.getPortAllocated(), "none")) {
      List<Optional<MailFailure>> answers = new ArrayList<>();
      for (String to : List.of("ann", "gone", "full", "over", "ben")) {
        answers.add(relay.send(mail(to + "@example.org", Optional.empty())));
      }
      assertEquals(
          List.of(
              Optional.empty(),
              Optional.of(MailFailure.REFUSED),
              Optional.of(MailFailure.NOT_NOW),
              Optional.of(MailFailure.SENDER_REFUSED),
              Optional.empty()),
          answers);
      assertEquals(List.of("ann@example.org", "ben@example.org"), taken);
      assertEquals(
          Optional.of(MailFailure.REFUSED),
          relay.send(mail("ann example.org", Optional.empty())),
          "what is no address");
      assertTrue(relay.isOpen());
    } finally {
      choosy.stop();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          550 | 5.7.1 Unable to relay                                       | SENDER_REFUSED
          554 | 5.7.1 <ann@example.org>: Relay access denied                | SENDER_REFUSED
          550 | 5.7.64 TenantAttribution; Relay Access Denied               | SENDER_REFUSED
          550 | relay not permitted                                         | SENDER_REFUSED
          550 | Sender verify failed                                        | SENDER_REFUSED
          553 | sorry, that domain isn't in my list of allowed rcpthosts    | SENDER_REFUSED
          530 | 5.7.0 Authentication required                               | SIGN_IN_REFUSED
          550 | 5.1.1 User unknown in relay recipient table                 | REFUSED
          550 | 5.7.17 Mailbox owner has changed                            | REFUSED
          550 | <relay@example.org> is not known here                       | REFUSED
          """)
  void whose_recipient_is_refused_is_retried_if_the_fault_is_the_senders(
      int code, String text, MailFailure expected) throws Exception {
    SMTPServer refusing =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory(
                context ->
                    new RejectingHandler(List.of()) {
                      @Override
                      public void recipient(String recipient) throws RejectException {
                        throw new RejectException(code, text);
                      }
                    })
            .build();
    refusing.start();
    try (SmtpConnection relay = connect(refusing.getPortAllocated(), "none")) {
      assertThat(relay.send(mail("ann@example.org", Optional.empty()))).contains(expected);
    } finally {
      refusing.stop();
    }
  }

  @Test
  void signs_in_with_an_oauth_token_until_the_secret_expires() throws Exception {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/",
        exchange -> {
          String form =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          requests.add(form);
          boolean valid = form.contains("client_secret=current");
          byte[] body =
              (valid
                      ? "{\"access_token\": \"t0ken\", \"token_type\": \"Bearer\", \"expires_in\": 3599}"
                      : "{\"error\": \"invalid_client\"}")
                  .getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          exchange.sendResponseHeaders(valid ? 200 : 401, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    issuer.start();
    GreenMail green = new GreenMail(new ServerSetup(0, HERE, ServerSetup.PROTOCOL_SMTP));
    green.start();
    green.setUser("candour@example.org", "candour@example.org", "t0ken");
    Function<String, SmtpServerConfig> withSecret =
        secret ->
            server(
                green.getSmtp().getPort(),
                "none",
                Optional.of(
                    new SmtpServerConfig.Login(
                        "candour@example.org",
                        "",
                        Optional.of(
                            new OAuthTokenSource(
                                URI.create("http://" + HERE + ":" + issuer.getAddress().getPort()),
                                "candour",
                                secret,
                                "mail/.default",
                                Duration.ofSeconds(10))))));
    try {
      SmtpServerConfig current = withSecret.apply("current");
      for (int run = 0; run < 2; run++) {
        try (SmtpConnection relay = SmtpConnection.connect(current, none())) {
          assertEquals(Optional.empty(), relay.send(mail("ann@example.org", Optional.empty())));
        }
      }
      assertThat(requests).singleElement().asString().contains("grant_type=client_credentials");
      assertThrows(
          AuthenticationFailedException.class,
          () -> SmtpConnection.connect(withSecret.apply("expired"), none()));
      green.setUser("candour@example.org", "candour@example.org", "another");
      assertThrows(
          AuthenticationFailedException.class, () -> SmtpConnection.connect(current, none()));
    } finally {
      green.stop();
      issuer.stop(0);
    }
  }

  @Test
  void waits_while_the_last_minute_has_had_its_share() {
    Instant[] now = {STARTS.start()};
    SendRate rate = new SendRate(2, () -> now[0]);
    rate.count();
    now[0] = now[0].plusSeconds(59);
    rate.count();
    assertThat(rate.allowsAnother()).isFalse();
    now[0] = now[0].plusSeconds(1);
    assertThat(rate.allowsAnother()).isTrue();
  }

  @Test
  void times_out_on_an_unresponsive_server() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      assertTimeoutPreemptively(
          Duration.ofSeconds(20),
          () ->
              assertThrows(MessagingException.class, () -> connect(silent.getLocalPort(), "none")));
    }
  }

  @Nested
  @DisplayName("over an encrypted connection")
  class Encrypted {

    @Test
    void authenticates_and_is_accepted() throws Exception {
      SSLContext context = SelfSignedCertificate.forHost(HERE);
      List<String> taken = new ArrayList<>();
      SMTPServer strict =
          SMTPServer.port(0)
              .bindAddress(InetAddress.getLoopbackAddress())
              .startTlsSocketFactory(context)
              .requireTLS()
              .requireAuth()
              .authenticationHandlerFactory(
                  new EasyAuthenticationHandlerFactory(
                      (user, password, where) -> {
                        if (!user.equals("candour") || !password.equals("right")) {
                          throw new LoginFailedException();
                        }
                      }))
              .messageHandlerFactory((MessageContext where) -> new RejectingHandler(taken))
              .build();
      strict.start();
      try {
        SmtpServerConfig with =
            server(
                strict.getPortAllocated(),
                "starttls",
                Optional.of(new SmtpServerConfig.Login("candour", "right")));
        try (SmtpConnection relay =
            SmtpConnection.connect(with, Optional.of(context.getSocketFactory()))) {
          assertEquals(Optional.empty(), relay.send(mail("ann@example.org", Optional.empty())));
        }
        assertEquals(List.of("ann@example.org"), taken);
        assertThrows(
            MessagingException.class,
            () -> SmtpConnection.connect(with, none()),
            "an unknown certificate");
        SmtpServerConfig wrong =
            server(
                strict.getPortAllocated(),
                "starttls",
                Optional.of(new SmtpServerConfig.Login("candour", "wrong")));
        assertThrows(
            MessagingException.class,
            () -> SmtpConnection.connect(wrong, Optional.of(context.getSocketFactory())));
      } finally {
        strict.stop();
      }
    }

    @Test
    void never_falls_back_to_plain_text() {
      GreenMail plain = new GreenMail(new ServerSetup(0, HERE, ServerSetup.PROTOCOL_SMTP));
      plain.start();
      try {
        assertThrows(
            MessagingException.class, () -> connect(plain.getSmtp().getPort(), "starttls"));
        assertFalse(plain.getReceivedMessages().length > 0);
      } finally {
        plain.stop();
      }
    }
  }
}
