package org.candour.deploy.mail;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.messaging.mail.RenderedMail.Invitation;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.Urls;

/**
 * Formats a meeting invitation as iCalendar (RFC 5545 and 5546). The recipient is the only attendee
 * listed.
 */
record ICalendarFormatter(SmtpServerConfig server, RenderedMail mail, Invitation meeting) {
  /** The maximum line length in bytes. Longer lines are folded. */
  private static final int LINE = 75;

  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("uuuuMMdd", Locale.ROOT);

  static String method(Invitation meeting) {
    return meeting.cancelled() ? "CANCEL" : "REQUEST";
  }

  String text() {
    String link = meeting.details().link();
    StringBuilder file = new StringBuilder();
    List.of(
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            "PRODID:-//Candour//Meetings//EN",
            "METHOD:" + method(meeting),
            "BEGIN:VEVENT",
            "UID:" + meeting.uid() + "@" + server.service().getHost(),
            "SEQUENCE:" + meeting.number(),
            "DTSTAMP:" + TIMESTAMP.format(Instant.now()),
            starts(meeting.startsAt()),
            ends(meeting.startsAt()),
            "SUMMARY:" + escape(meeting.title()),
            "DESCRIPTION:"
                + escape(
                    (link.isEmpty() ? "" : "Join online: " + link + " ")
                        + "Agenda and papers: "
                        + page()),
            "LOCATION:" + escape(location()),
            "URL:" + page(),
            "STATUS:" + (meeting.cancelled() ? "CANCELLED" : "CONFIRMED"),
            "ORGANIZER;CN=" + quote(mail.from()) + ":mailto:" + server.from(),
            "ATTENDEE;ROLE=REQ-PARTICIPANT;PARTSTAT=NEEDS-ACTION;RSVP=FALSE;CN="
                + quote(mail.name())
                + ":mailto:"
                + mail.address(),
            "END:VEVENT",
            "END:VCALENDAR")
        .forEach(line -> fold(line, file));
    return file.toString();
  }

  private static String starts(EventTime at) {
    return at.dayOnly()
        ? "DTSTART;VALUE=DATE:" + DAY.format(at.day())
        : "DTSTART:" + TIMESTAMP.format(at.start());
  }

  private String ends(EventTime start) {
    return start.dayOnly()
        ? "DTEND;VALUE=DATE:" + DAY.format(start.day().plusDays(1))
        : "DTEND:" + TIMESTAMP.format(meeting.details().end(start.start()));
  }

  private String location() {
    MeetingDetails details = meeting.details();
    if (!details.place().isEmpty()) {
      return details.place();
    }
    if (!details.link().isEmpty()) {
      return details.link();
    }
    return meeting.mode() == MeetingMode.REMOTE ? "Online" : "In person, venue to be confirmed";
  }

  private String page() {
    return server
        .service()
        .resolve(
            Urls.of("p", mail.partnership().value(), "meetings", meeting.body(), meeting.uid()))
        .toString();
  }

  private static String escape(String text) {
    return MimeMessageBuilder.stripControlCharacters(text)
        .replace("\\", "\\\\")
        .replace(";", "\\;")
        .replace(",", "\\,");
  }

  /** Quotes a parameter value, which cannot itself contain quotation marks. */
  private static String quote(String text) {
    return '"' + MimeMessageBuilder.stripControlCharacters(text.replace('"', ' ')) + '"';
  }

  private static void fold(String line, StringBuilder to) {
    int bytes = 0;
    for (int codePoint : line.codePoints().toArray()) {
      String character = Character.toString(codePoint);
      int characterBytes = character.getBytes(StandardCharsets.UTF_8).length;
      if (bytes + characterBytes > LINE) {
        to.append("\r\n ");
        bytes = 1;
      }
      to.append(character);
      bytes += characterBytes;
    }
    to.append("\r\n");
  }
}
