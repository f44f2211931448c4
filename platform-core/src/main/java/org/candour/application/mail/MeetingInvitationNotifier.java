package org.candour.application.mail;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.request.PartnershipData;
import org.candour.application.store.Ids;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent.MeetingCalledOff;
import org.candour.domain.journal.MeetingEvent.MeetingLinked;
import org.candour.domain.journal.MeetingEvent.MeetingMoved;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStatus;

/** Emails meeting invitations, and updates when a meeting is rescheduled or cancelled. */
public record MeetingInvitationNotifier(MailEnqueuer context) {

  /**
   * Notifies everyone who is currently expected at the meeting.
   *
   * @param journal the body's journal, including the change
   */
  public void changed(String body, String meeting, PartnershipData.Journal journal) {
    if (!context.reachablePeople().isEmpty()) {
      meetingStatus(body, meeting, journal)
          .ifPresent(
              meetingStatus ->
                  invite(
                      new Invitees(bodyFile(body, meeting, journal), meetingStatus).people(),
                      body,
                      meeting,
                      journal.entries()));
    }
  }

  private Optional<MeetingStatus> meetingStatus(
      String body, String meeting, PartnershipData.Journal journal) {
    return Engine.assess(bodyFile(body, meeting, journal), meeting, context.now());
  }

  private BodyFile bodyFile(String body, String meeting, PartnershipData.Journal journal) {
    return context.data().bodyFile(body, journal, Optional.of(meeting), context.now());
  }

  /** Invites the given people, at most once for each change to the meeting. */
  public void invite(
      Collection<PersonId> people, String body, String meeting, List<JournalEntry> journal) {
    context.enqueue(
        people,
        MailKind.MEETING,
        Ids.ofBody(body),
        body + "/" + meeting,
        Integer.toString(changes(meeting, journal)));
  }

  private static int changes(String meeting, List<JournalEntry> journal) {
    return (int)
        journal.stream()
            .filter(JournalEntry::effective)
            .map(JournalEntry::what)
            .filter(
                event ->
                    isMove(event, meeting)
                        || (event instanceof MeetingLinked meetingLinked
                            && meetingLinked.meeting().equals(meeting))
                        || (event instanceof MeetingCalledOff off && off.meeting().equals(meeting)))
            .count();
  }

  private static boolean isMove(JournalEvent event, String meeting) {
    return event instanceof MeetingMoved moved && moved.meeting().equals(meeting);
  }

  /** Returns the URL for joining a meeting online, or an empty string if there is none. */
  public static String link(String meeting, List<JournalEntry> journal) {
    return journal.stream()
        .filter(JournalEntry::effective)
        .map(JournalEntry::what)
        .filter(
            event ->
                event instanceof MeetingLinked meetingLinked
                    && meetingLinked.meeting().equals(meeting))
        .reduce((earlier, later) -> later)
        .map(event -> event.answers().getOrDefault(MeetingLinked.LINK, new Value.NotKnown()).open())
        .map(link -> link instanceof Value.Text text ? text.text() : "")
        .orElse("");
  }

  /**
   * Renders the invitation for an outbox row. Empty if a later change supersedes it, the meeting is
   * over or the recipient no longer has a role.
   */
  Optional<RenderedMail.Invitation> render(OutboxRow row) {
    LocalDate today = LondonTime.dayOf(context.now());
    if (context.data().appointments().at(context.now()).heldBy(row.person(), today).isEmpty()) {
      return Optional.empty();
    }
    int slash = row.about().lastIndexOf('/');
    String body = row.about().substring(0, slash);
    String meeting = row.about().substring(slash + 1);
    PartnershipData.Journal journal =
        context.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body));
    int number = changes(meeting, journal.entries());
    return meetingStatus(body, meeting, journal)
        .filter(meetingStatus -> Integer.toString(number).equals(row.occurrence()))
        .filter(
            meetingStatus ->
                context.now().isBefore(LondonTime.endOf(meetingStatus.startsAt().day())))
        .map(
            meetingStatus ->
                new RenderedMail.Invitation(
                    meeting,
                    body,
                    number,
                    meetingStatus.cancelled(),
                    meetingStatus.startsAt(),
                    meetingStatus.mode(),
                    meetingStatus.bodyName(),
                    journal.entries().stream()
                        .anyMatch(entry -> entry.effective() && isMove(entry.what(), meeting)),
                    link(meeting, journal.entries())));
  }
}
