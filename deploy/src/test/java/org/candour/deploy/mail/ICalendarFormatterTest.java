package org.candour.deploy.mail;

import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.component.VEvent;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import net.fortuna.ical4j.model.TimeZoneUpdater;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailSender;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.messaging.mail.RenderedMail.Invitation;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.meetings.MeetingDetails;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A calendar invitation")
class ICalendarFormatterTest {
  private static final EventTime TEN_IN_SUMMER =
      new AtInstant(Instant.parse("2026-07-14T09:00:00Z"));

  private static Invitation meeting(Invitation.Kind kind, EventTime starts, String place) {
    return new Invitation(
        "m1",
        "panel",
        2,
        kind,
        starts,
        MeetingMode.REMOTE,
        "Review Panel",
        new MeetingDetails("", place, Optional.of(90)),
        Optional.empty(),
        Invitation.Reply.NEEDED);
  }

  private static String text(Invitation meeting, String name, String address) {
    SmtpServerConfig server =
        new SmtpServerConfig(
            "mail.example.org",
            25,
            "none",
            Optional.empty(),
            "candour@example.org",
            URI.create("https://candour.example.org"),
            Duration.ofSeconds(2));
    RenderedMail mail =
        new RenderedMail(
            new PartnershipId("northshire"),
            "e1",
            new PersonId("ann"),
            name,
            address,
            "Northshire, North",
            new MailSender("Grace Adeyemi", "Business Manager", "", ""),
            List.of(
                MailItem.of(MailKind.YOURS, "Meeting", "Come.", MailItem.Link.to("Open", "work"))),
            List.of(),
            Optional.of(meeting),
            Optional.empty());
    return new ICalendarFormatter(server, mail, meeting).text();
  }

  private static List<String> lines(Invitation meeting) {
    return text(meeting, "Siân Lee", "sian@example.org")
        .replace("\r\n ", "")
        .replaceFirst("DTSTAMP:\\d{8}T\\d{6}Z", "DTSTAMP:now")
        .lines()
        .toList();
  }

  @Test
  void gives_its_times_in_utc_and_needs_no_time_zone() {
    assertThat(lines(meeting(Invitation.Kind.INVITED, TEN_IN_SUMMER, "")))
        .containsExactly(
            "BEGIN:VCALENDAR",
            "VERSION:2.0",
            "PRODID:-//Candour//Meetings//EN",
            "METHOD:REQUEST",
            "BEGIN:VEVENT",
            "UID:m1@candour.example.org",
            "SEQUENCE:2",
            "DTSTAMP:now",
            "DTSTART:20260714T090000Z",
            "DTEND:20260714T103000Z",
            "SUMMARY:Review Panel",
            "DESCRIPTION:Agenda and papers: https://candour.example.org/p/northshire/meetings/panel/m1",
            "LOCATION:Online",
            "URL:https://candour.example.org/p/northshire/meetings/panel/m1",
            "STATUS:CONFIRMED",
            "ORGANIZER;CN=\"Northshire, North\":mailto:candour@example.org",
            "ATTENDEE;ROLE=REQ-PARTICIPANT;PARTSTAT=NEEDS-ACTION;RSVP=FALSE;CN=\"Siân Lee\":mailto:sian@example.org",
            "END:VEVENT",
            "END:VCALENDAR");
    assertThat(new TimeZoneUpdater().isEnabled()).isFalse();
  }

  @Test
  void can_cancel_a_meeting_that_has_only_a_date() {
    assertThat(lines(meeting(Invitation.Kind.CANCELLED, new OnDate(LocalDate.of(2026, 7, 31)), "")))
        .contains(
            "METHOD:CANCEL",
            "STATUS:CANCELLED",
            "DTSTART;VALUE=DATE:20260731",
            "DTEND;VALUE=DATE:20260801");
  }

  @Test
  void keeps_what_users_typed_as_text() {
    String room = "Tŷ Gwyn; floor 2, C:\\new " + "🏠".repeat(60);
    Invitation meeting =
        meeting(Invitation.Kind.INVITED, TEN_IN_SUMMER, room + "\r\nSTATUS:CANCELLED\rURL:x");
    String text = text(meeting, "\"Ann\";ROLE=CHAIR:\nLee", "o'neil{1}@example.org");

    VEvent event = Biweekly.parse(text).first().getEvents().get(0);
    assertThat(event.getLocation().getValue()).isEqualTo(room + " STATUS:CANCELLED URL:x");
    assertThat(event.getStatus().isConfirmed()).isTrue();
    assertThat(event.getAttendees())
        .singleElement()
        .satisfies(
            attendee -> {
              assertThat(attendee.getCommonName()).isEqualTo("Ann ;ROLE=CHAIR: Lee");
              assertThat(attendee.getEmail()).isEqualTo("o'neil%7B1%7D@example.org");
            });
  }
}
