package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.Ids;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;

/** Tells the business unit that a chair from outside it has moved or cancelled a meeting. */
public record ChairChangeNotifier(MailEnqueuer context) {
  /** Notifies them of a move or cancellation that has just been appended to the body's journal. */
  public void enqueue(String body, String meeting, long sequence) {
    if (!isByBusinessUnit()) {
      NotifiedMeeting.of(context, body, meeting)
          .ifPresent(
              changed ->
                  context.enqueue(
                      recipients(changed).toList(),
                      MailKind.REARRANGED,
                      Ids.ofBody(body),
                      body + "/" + meeting,
                      Long.toString(sequence)));
    }
  }

  /** Returns everyone who should hear of it if the user moves or cancels the meeting now. */
  public List<PersonToTell> toTell(String body, String meeting) {
    return PersonToTell.among(
        NotifiedMeeting.of(context, body, meeting).stream()
            .flatMap(
                found ->
                    Stream.concat(
                        found.invitees().stream(),
                        isByBusinessUnit() ? Stream.empty() : recipients(found))),
        context);
  }

  private boolean isByBusinessUnit() {
    return context.sender().filter(context.authority()::isBusinessUnit).isPresent();
  }

  /** Anyone who is invited gets the calendar update instead. */
  private Stream<PersonId> recipients(NotifiedMeeting meeting) {
    List<PersonId> invitees = meeting.invitees();
    return context.authority().businessUnitMembers().stream()
        .filter(person -> !invitees.contains(person) && !meeting.hasConflict(person));
  }

  /** Returns empty if the recipient has since left or declared a conflict of interest. */
  Optional<MailItem> render(OutboxRow row) {
    String[] parts = row.about().split("/", -1);
    long sequence = Long.parseLong(row.occurrence());
    return NotifiedMeeting.of(context, parts[0], parts[1])
        .filter(meeting -> recipients(meeting).anyMatch(row.person()::equals))
        .map(
            meeting -> {
              Journal journal = meeting.bodyFile().journal();
              EventTime before =
                  MeetingInvitationNotifier.startAfter(
                      parts[1], journal.stream().filter(entry -> entry.sequence() < sequence));
              return journal.find(sequence).orElseThrow().event()
                      instanceof MeetingEvent.MeetingRescheduled moved
                  ? MeetingMailText.movedByChair(meeting.status(), before, moved.startsAt())
                  : MeetingMailText.cancelledByChair(meeting.status());
            });
  }
}
