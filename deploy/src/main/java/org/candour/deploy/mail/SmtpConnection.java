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
import org.candour.application.mail.MailFailure;
import org.candour.application.mail.RenderedMail;

/** A connection to the SMTP server, reused for all queued emails. */
final class SmtpConnection implements AutoCloseable {
  /** Matches an SMTP failure code: 5xx is permanent and 4xx temporary. */
  private static final Pattern CODE = Pattern.compile("^([45])\\d\\d[ -]");

  private final SmtpServerConfig server;
  private final Session session;
  private final Transport transport;

  private SmtpConnection(SmtpServerConfig server, Session session, Transport transport) {
    this.server = server;
    this.session = session;
    this.transport = transport;
  }

  static SmtpConnection connect(SmtpServerConfig server, Optional<SSLSocketFactory> trusting)
      throws MessagingException {
    Session session = server.session(trusting);
    Transport transport = session.getTransport();
    if (server.login().isPresent()) {
      SmtpServerConfig.Login login = server.login().get();
      transport.connect(login.user(), login.password());
    } else {
      transport.connect();
    }
    return new SmtpConnection(server, session, transport);
  }

  /** Sends the email, and returns the failure if there is one. */
  Optional<MailFailure> send(RenderedMail mail) {
    try {
      MimeMessage written = new MimeMessageBuilder(server, mail).build(session);
      transport.sendMessage(written, written.getAllRecipients());
      return Optional.empty();
    } catch (AddressException | UnsupportedEncodingException e) {
      return Optional.of(MailFailure.REFUSED);
    } catch (MessagingException e) {
      return Optional.of(classify(e));
    }
  }

  /**
   * Classifies a failure by the first SMTP reply code in the exception chain. Without one, a send
   * failure counts as temporary and anything else as an unavailable server.
   */
  static MailFailure classify(MessagingException failed) {
    for (Exception current = failed; current != null; current = next(current)) {
      Matcher code = CODE.matcher(String.valueOf(current.getMessage()));
      if (code.find()) {
        return code.group(1).equals("5") ? MailFailure.REFUSED : MailFailure.NOT_NOW;
      }
    }
    return failed instanceof SendFailedException ? MailFailure.NOT_NOW : MailFailure.AWAY;
  }

  private static @org.jspecify.annotations.Nullable Exception next(Exception exception) {
    return exception instanceof MessagingException messagingException
        ? messagingException.getNextException()
        : null;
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
