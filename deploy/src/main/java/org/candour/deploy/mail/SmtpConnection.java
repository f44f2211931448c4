package org.candour.deploy.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.UnsupportedEncodingException;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.RenderedMail;

/** A connection to the SMTP server, reused for all queued emails. */
final class SmtpConnection implements AutoCloseable {
  /** Matches an SMTP failure code and any enhanced status code. */
  private static final Pattern CODE =
      Pattern.compile("^[45]\\d\\d[ -]([45]\\.\\d{1,3}\\.\\d{1,3})?");

  private static final String ABOUT_SIGN_IN = "53[045].*|.* 5\\.7\\.(30|57)";

  /**
   * Codes about the sender that some servers give only when a recipient is named: a bad sender
   * address, or a security policy such as one on relaying. 5.7.13, 5.7.17 and 5.7.18 concern a
   * mailbox that is disabled or has changed hands.
   */
  private static final String ABOUT_SENDER =
      ABOUT_SIGN_IN + "|.* 5\\.(1\\.[78]|7\\.(?!1[378]$)\\d+)";

  /** The same faults in the words of servers that give no enhanced code, such as Exim and qmail. */
  private static final Pattern ABOUT_SENDER_IN_WORDS =
      Pattern.compile("(?i)\\b(relay(ing)?|rcpthosts|sender|authenticat\\w+)\\b");

  private static final Logger LOG = Logger.getLogger(SmtpConnection.class.getName());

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
      signIn(transport, server.login().get());
    } else {
      transport.connect();
    }
    return new SmtpConnection(server, session, transport);
  }

  private static void signIn(Transport transport, SmtpServerConfig.Login login)
      throws MessagingException {
    String secret = login.tokens().isPresent() ? login.tokens().get().token() : login.password();
    try {
      transport.connect(login.user(), secret);
    } catch (AuthenticationFailedException refused) {
      login.tokens().ifPresent(OAuthTokenSource::discard);
      throw refused;
    }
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
      MailFailure failure = classify(e);
      LOG.warning(() -> "An email was not accepted (" + failure + "): " + replyCode(e));
      return Optional.of(failure);
    }
  }

  /** Sends an email that shows an operator that delivery works. */
  void sendTest(InternetAddress recipient) throws MessagingException {
    MimeMessage message = new MimeMessage(session);
    message.setFrom(server.from());
    message.setRecipient(Message.RecipientType.TO, recipient);
    message.setSubject("Test email from Candour");
    message.setHeader("Auto-Submitted", "auto-generated");
    message.setText(
        "Candour at " + server.service() + " can send email. You do not need to do anything.");
    message.saveChanges();
    transport.sendMessage(message, message.getAllRecipients());
  }

  /**
   * Classifies a failure. Only a rejected recipient is final: servers also answer 5xx about the
   * sender, such as for a daily limit or a full mailbox.
   */
  static MailFailure classify(MessagingException failed) {
    if (failed instanceof SendFailedException send
        && send.getInvalidAddresses() != null
        && send.getInvalidAddresses().length > 0
        && !isAboutSender(failed)) {
      return MailFailure.REFUSED;
    }
    String code = replyCode(failed);
    if (code.startsWith("5")) {
      return code.matches(ABOUT_SIGN_IN) ? MailFailure.SIGN_IN_REFUSED : MailFailure.SENDER_REFUSED;
    }
    return code.startsWith("4") || failed instanceof SendFailedException
        ? MailFailure.NOT_NOW
        : MailFailure.AWAY;
  }

  private static boolean isAboutSender(MessagingException failed) {
    String code = replyCode(failed);
    String withoutAddresses = reply(failed).replaceAll("\\S+@\\S+", "");
    return code.matches(ABOUT_SENDER)
        || (code.matches("5\\d\\d( 5\\.0\\.0)?")
            && ABOUT_SENDER_IN_WORDS.matcher(withoutAddresses).find());
  }

  /** Returns the first reply code in the chain, without its text, which may quote an address. */
  static String replyCode(MessagingException failed) {
    Matcher code = CODE.matcher(reply(failed));
    return code.find() ? code.group().replace('-', ' ').strip() : "";
  }

  private static String reply(MessagingException failed) {
    for (Exception current = failed; current != null; current = next(current)) {
      String message = String.valueOf(current.getMessage());
      if (CODE.matcher(message).find()) {
        return message;
      }
    }
    return "";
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
