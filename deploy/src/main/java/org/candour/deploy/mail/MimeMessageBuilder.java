package org.candour.deploy.mail;

import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.UnsupportedEncodingException;
import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.messaging.mail.RenderedMail.Invitation;

/**
 * Builds the MIME message for an email: text and HTML alternatives, plus an iCalendar part for a
 * meeting. The Message-ID is derived from the email's ID, so that a resend after a crash is
 * recognised as a duplicate.
 */
record MimeMessageBuilder(SmtpServerConfig server, RenderedMail mail) {
  private static final String UTF_8 = "UTF-8";

  MimeMessage build(Session session) throws MessagingException, UnsupportedEncodingException {
    // each attempt has a new invitation link, so it must not be treated as a duplicate
    String link =
        mail.joinPath().map(path -> "." + Integer.toHexString(path.hashCode())).orElse("");
    String id = "<" + mail.id() + link + "@" + server.service().getHost() + ">";
    MimeMessage message =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", id); // otherwise saveChanges generates a new ID
          }
        };
    message.setFrom(new InternetAddress(server.from(), stripControlCharacters(mail.from()), UTF_8));
    message.setRecipient(Message.RecipientType.TO, to());
    message.setSubject(stripControlCharacters(mail.subject()), UTF_8);
    message.setHeader(
        "Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.now().atZone(ZoneOffset.UTC)));
    // suppress out-of-office replies
    message.setHeader("Auto-Submitted", "auto-generated");
    message.setHeader("X-Auto-Response-Suppress", "OOF, AutoReply");
    message.setContent(content());
    message.saveChanges();
    return message;
  }

  private InternetAddress to() throws MessagingException, UnsupportedEncodingException {
    int at = mail.address().lastIndexOf('@') + 1;
    InternetAddress address =
        new InternetAddress(
            mail.address().substring(0, at) + IDN.toASCII(mail.address().substring(at)), true);
    if (!mail.name().isEmpty()) {
      address.setPersonal(stripControlCharacters(mail.name()), UTF_8);
    }
    return address;
  }

  /** Replaces control characters, to prevent header injection. */
  static String stripControlCharacters(String text) {
    return text.replaceAll("\\p{Cntrl}+", " ").strip();
  }

  private MimeMultipart content() throws MessagingException {
    MailBodyRenderer text = new MailBodyRenderer(server, mail);
    MimeMultipart either =
        new MimeMultipart("alternative"); // mail clients prefer the last alternative
    either.addBodyPart(part(text.plain(), "text/plain; charset=UTF-8"));
    either.addBodyPart(part(text.html(), "text/html; charset=UTF-8"));
    if (mail.invitation().isEmpty()) {
      return either;
    }
    Invitation invitation = mail.invitation().get();
    String calendar = new ICalendarFormatter(server, mail, invitation).text();
    either.addBodyPart(
        part(
            calendar,
            "text/calendar; charset=UTF-8; method=" + ICalendarFormatter.method(invitation)));
    MimeBodyPart body = new MimeBodyPart();
    body.setContent(either);
    // for mail clients that only look at attachments
    MimeBodyPart copy = part(calendar, "application/ics; name=invite.ics");
    copy.setFileName("invite.ics");
    return new MimeMultipart("mixed", body, copy);
  }

  /**
   * Uses raw bytes, because not every application server has a content handler for text/calendar.
   */
  private static MimeBodyPart part(String text, String type) throws MessagingException {
    MimeBodyPart part = new MimeBodyPart();
    part.setDataHandler(
        new DataHandler(new ByteArrayDataSource(text.getBytes(StandardCharsets.UTF_8), type)));
    return part;
  }
}
