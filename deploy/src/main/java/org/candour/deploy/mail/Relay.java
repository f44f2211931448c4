package org.candour.deploy.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.mail.WrittenMail;

/** A connection to the SMTP server, reused for all queued emails. */
final class Relay implements AutoCloseable {
  /** Matches an SMTP failure code: 5xx is permanent and 4xx temporary. */
  private static final Pattern CODE = Pattern.compile("^([45])\\d\\d[ -]");

  private final MailServer server;
  private final Session session;
  private final Transport transport;

  private Relay(MailServer server, Session session, Transport transport) {
    this.server = server;
    this.session = session;
    this.transport = transport;
  }

  static Relay connect(MailServer server, Optional<SSLSocketFactory> trusting)
      throws MessagingException {
    Session session = server.session(trusting);
    Transport transport = session.getTransport();
    if (server.login().isPresent()) {
      MailServer.Login login = server.login().get();
      transport.connect(login.user(), login.password());
    } else {
      transport.connect();
    }
    return new Relay(server, session, transport);
  }

  /** Sends the email, and returns the failure if there is one. */
  Optional<WhyNotSent> send(WrittenMail mail) {
    try {
      MimeMessage written = new MimeLetter(server, mail).in(session);
      transport.sendMessage(written, written.getAllRecipients());
      return Optional.empty();
    } catch (AddressException | UnsupportedEncodingException e) {
      return Optional.of(WhyNotSent.REFUSED);
    } catch (MessagingException e) {
      return Optional.of(why(e));
    }
  }

  /**
   * Classifies a failure by the first SMTP reply code in the exception chain. Without one, a send
   * failure counts as temporary and anything else as an unavailable server.
   */
  static WhyNotSent why(MessagingException failed) {
    for (Exception one = failed; one != null; one = next(one)) {
      Matcher code = CODE.matcher(String.valueOf(one.getMessage()));
      if (code.find()) {
        return code.group(1).equals("5") ? WhyNotSent.REFUSED : WhyNotSent.NOT_NOW;
      }
    }
    return failed instanceof SendFailedException ? WhyNotSent.NOT_NOW : WhyNotSent.AWAY;
  }

  private static @org.jspecify.annotations.Nullable Exception next(Exception one) {
    return one instanceof MessagingException its ? its.getNextException() : null;
  }

  boolean isOpen() {
    return transport.isConnected();
  }

  @Override
  public void close() {
    try {
      transport.close();
    } catch (MessagingException e) {
      // accepted messages are already sent, and there is nothing else to release
    }
  }
}
