package org.candour.deploy.mail;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.mail.WrittenMail.Invitation;
import org.candour.time.When;
import org.candour.web.shared.Addresses;

/**
 * Formats a meeting invitation as iCalendar (RFC 5545 and 5546). The recipient is the only attendee
 * listed. Meetings have no recorded end time, so a timed one is given a duration of one hour.
 */
record CalendarFile(MailServer server, WrittenMail mail, Invitation meeting) {
  /** The maximum line length in bytes. Longer lines are folded. */
  private static final int LINE = 75;

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("uuuuMMdd", Locale.ROOT);

  static String method(Invitation meeting) {
    return meeting.calledOff() ? "CANCEL" : "REQUEST";
  }

  String text() {
    StringBuilder file = new StringBuilder();
    List.of(
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            "PRODID:-//Candour//Meetings//EN",
            "METHOD:" + method(meeting),
            "BEGIN:VEVENT",
            "UID:" + meeting.uid() + "@" + server.service().getHost(),
            "SEQUENCE:" + meeting.number(),
            "DTSTAMP:" + MOMENT.format(Instant.now()),
            starts(meeting.startsAt()),
            meeting.startsAt().dayOnly() ? "DURATION:P1D" : "DURATION:PT1H",
            "SUMMARY:" + value(meeting.what()),
            "DESCRIPTION:"
                + value(
                    (meeting.link().isEmpty() ? "" : "Join online: " + meeting.link() + " ")
                        + "Held "
                        + meeting.mode().words()
                        + ". Agenda: "
                        + page()
                        + " Pack for reading: "
                        + page()
                        + "/packs"),
            "LOCATION:" + value(meeting.link()),
            "URL:" + page(),
            "STATUS:" + (meeting.calledOff() ? "CANCELLED" : "CONFIRMED"),
            "ORGANIZER;CN=" + name(mail.from()) + ":mailto:" + server.from(),
            "ATTENDEE;ROLE=REQ-PARTICIPANT;PARTSTAT=NEEDS-ACTION;RSVP=FALSE;CN="
                + name(mail.name())
                + ":mailto:"
                + mail.address(),
            "END:VEVENT",
            "END:VCALENDAR")
        .forEach(line -> fold(line, file));
    return file.toString();
  }

  private static String starts(When at) {
    return at.dayOnly()
        ? "DTSTART;VALUE=DATE:" + DAY.format(at.day())
        : "DTSTART:" + MOMENT.format(at.start());
  }

  private String page() {
    return server
        .service()
        .resolve(
            Addresses.of(
                "p", mail.partnership().value(), "meetings", meeting.body(), meeting.uid()))
        .toString();
  }

  private static String value(String text) {
    return MimeLetter.plain(text).replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,");
  }

  /** Quotes a parameter value, which cannot itself contain quotation marks. */
  private static String name(String text) {
    return '"' + MimeLetter.plain(text.replace('"', ' ')) + '"';
  }

  private static void fold(String line, StringBuilder to) {
    int bytes = 0;
    for (int sign : line.codePoints().toArray()) {
      String one = Character.toString(sign);
      int its = one.getBytes(StandardCharsets.UTF_8).length;
      if (bytes + its > LINE) {
        to.append("\r\n ");
        bytes = 1;
      }
      to.append(one);
      bytes += its;
    }
    to.append("\r\n");
  }
}
