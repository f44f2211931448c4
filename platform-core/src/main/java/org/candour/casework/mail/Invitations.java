package org.candour.casework.mail;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.Ids;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.MeetingCalledOff;
import org.candour.journal.Happening.MeetingLinked;
import org.candour.journal.Happening.MeetingMoved;
import org.candour.journal.Subject;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Emails meeting invitations, and updates when a meeting is rescheduled or cancelled. */
public record Invitations(Telling telling) {

  /**
   * Notifies everyone who is currently expected at the meeting.
   *
   * @param journal the body's journal, including the change
   */
  public void changed(String body, String meeting, PartnershipData.Journal journal) {
    if (!telling.reached().isEmpty()) {
      standing(body, meeting, journal)
          .ifPresent(
              its ->
                  invite(
                      new Invitees(bodyFile(body, meeting, journal), its).people(),
                      body,
                      meeting,
                      journal.entries()));
    }
  }

  private Optional<MeetingStanding> standing(
      String body, String meeting, PartnershipData.Journal journal) {
    return Engine.assess(bodyFile(body, meeting, journal), meeting, telling.now());
  }

  private BodyFile bodyFile(String body, String meeting, PartnershipData.Journal journal) {
    return telling.data().bodyFile(body, journal, Optional.of(meeting), telling.now());
  }

  /** Invites the given people, at most once for each change to the meeting. */
  public void invite(
      Collection<PersonId> people, String body, String meeting, List<Entry> journal) {
    telling.tell(
        people,
        MailKind.MEETING,
        Ids.ofBody(body),
        body + "/" + meeting,
        Integer.toString(changes(meeting, journal)));
  }

  private static int changes(String meeting, List<Entry> journal) {
    return (int)
        journal.stream()
            .filter(Entry::effective)
            .map(Entry::what)
            .filter(
                what ->
                    isMove(what, meeting)
                        || (what instanceof MeetingLinked it && it.meeting().equals(meeting))
                        || (what instanceof MeetingCalledOff off && off.meeting().equals(meeting)))
            .count();
  }

  private static boolean isMove(Happening what, String meeting) {
    return what instanceof MeetingMoved moved && moved.meeting().equals(meeting);
  }

  /** Returns the URL for joining a meeting online, or an empty string if there is none. */
  public static String link(String meeting, List<Entry> journal) {
    return journal.stream()
        .filter(Entry::effective)
        .map(Entry::what)
        .filter(what -> what instanceof MeetingLinked it && it.meeting().equals(meeting))
        .reduce((earlier, later) -> later)
        .map(what -> what.answers().getOrDefault(MeetingLinked.LINK, new Value.NotKnown()).open())
        .map(link -> link instanceof Value.Text text ? text.text() : "")
        .orElse("");
  }

  /**
   * Renders the invitation for an outbox row. Empty if a later change supersedes it, the meeting is
   * over or the recipient no longer has a role.
   */
  Optional<WrittenMail.Invitation> now(OutboxRow row) {
    LocalDate today = Civil.dayOf(telling.now());
    if (telling.data().appointments().at(telling.now()).heldBy(row.person(), today).isEmpty()) {
      return Optional.empty();
    }
    int slash = row.about().lastIndexOf('/');
    String body = row.about().substring(0, slash);
    String meeting = row.about().substring(slash + 1);
    PartnershipData.Journal journal =
        telling.data().journal(Subject.ofBody(body), Ids.ofBody(body));
    int number = changes(meeting, journal.entries());
    return standing(body, meeting, journal)
        .filter(its -> Integer.toString(number).equals(row.occurrence()))
        .filter(its -> telling.now().isBefore(Civil.endOf(its.startsAt().day())))
        .map(
            its ->
                new WrittenMail.Invitation(
                    meeting,
                    body,
                    number,
                    its.calledOff(),
                    its.startsAt(),
                    its.mode(),
                    its.bodyName(),
                    journal.entries().stream()
                        .anyMatch(entry -> entry.effective() && isMove(entry.what(), meeting)),
                    link(meeting, journal.entries())));
  }
}
