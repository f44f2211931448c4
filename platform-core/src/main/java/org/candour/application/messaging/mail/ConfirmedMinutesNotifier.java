package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;
import org.candour.domain.body.Attendee;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.validation.Authority;

/** Tells the members who can read a meeting's minutes that they have been confirmed. */
public record ConfirmedMinutesNotifier(MailEnqueuer context) {
  private static final String ABOUT = "confirmed minutes/";

  /** No review has a space in its id, so no task has such a key. */
  static boolean handles(String about) {
    return about.startsWith(ABOUT);
  }

  /** Notifies them once for each version, which is numbered from 1. */
  public void enqueue(String body, String meeting, int version) {
    context.enqueue(
        readers(body, meeting)
            .filter(person -> !context.sender().equals(Optional.of(person)))
            .toList(),
        MailKind.PAPERS,
        Ids.ofBody(body),
        ABOUT + body + "/" + meeting,
        Integer.toString(version));
  }

  /** Returns those who should hear of it if the user confirms the minutes now. */
  public List<PersonToTell> toTell(String body, String meeting) {
    return PersonToTell.among(readers(body, meeting), context);
  }

  private Stream<PersonId> readers(String body, String meeting) {
    return NotifiedMeeting.of(context, body, meeting).stream().flatMap(this::readers);
  }

  /** A deputy counts if they were named or came. A guest cannot read the minutes. */
  private Stream<PersonId> readers(NotifiedMeeting meeting) {
    MeetingStatus status = meeting.status();
    Authority authority = context.authority();
    Stream<PersonId> seated =
        Stream.concat(status.present().stream(), status.left().stream())
            .filter(attendee -> attendee.as().seated())
            .map(Attendee::person);
    return Stream.concat(meeting.invitees().stream(), seated)
        .distinct()
        .filter(person -> MeetingRecorders.includes(person, status.body(), authority))
        .filter(person -> !meeting.hasConflict(person));
  }

  /** Returns empty if the recipient has since left or declared a conflict of interest. */
  Optional<MailItem> render(OutboxRow row) {
    String[] parts = row.about().split("/", -1);
    return NotifiedMeeting.of(context, parts[1], parts[2])
        .filter(meeting -> readers(meeting).anyMatch(row.person()::equals))
        .map(
            meeting ->
                MeetingMailText.minutes(meeting.status(), Integer.parseInt(row.occurrence()) > 1));
  }
}
