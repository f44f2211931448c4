package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCancelled;
import org.candour.domain.journal.MeetingEvent.MeetingDetailsSet;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/**
 * Keeps calendars in step with a meeting and with who is expected at it. The outbox is the record
 * of who has been invited.
 */
public record MeetingInvitationNotifier(MailEnqueuer context) {
  /**
   * Notifies everyone who is expected at a meeting that was booked, changed or cancelled.
   *
   * @param journal the body's journal, including the change
   */
  public void changed(String body, String meeting, PartnershipData.StoredJournal journal) {
    update(body, meeting, journal, true);
  }

  /** Invites those newly expected at a meeting, and removes those who no longer are. */
  public void followMembership(String body, String meeting, PartnershipData.StoredJournal journal) {
    update(body, meeting, journal, false);
  }

  /** Does the same for every meeting that has yet to start. */
  public void followMembership() {
    if (context.reachablePeople().isEmpty()) {
      return;
    }
    for (MeetingRow row : context.tx().meetings().upcoming(context.partnership(), context.now())) {
      followMembership(row.body(), row.meeting(), journal(row.body()));
    }
  }

  private void update(
      String body, String meeting, PartnershipData.StoredJournal journal, boolean changed) {
    if (context.reachablePeople().isEmpty()) {
      return;
    }
    BodyFile bodyFile = bodyFile(body, meeting, journal);
    Optional<MeetingStatus> status = Engine.assess(bodyFile, meeting, context.now());
    if (status.isEmpty() || (status.get().cancelled() && !changed)) {
      return;
    }
    Invitees invitees = new Invitees(bodyFile, status.get());
    List<PersonId> expected =
        invitees.people().stream()
            .filter(person -> !invitees.isFormerGuest(person, context.now()))
            .toList();
    Map<PersonId, InvitationRevision> latest = latest(messages(body, meeting));
    int changes = changes(meeting, journal.entries());
    Set<PersonId> people = new LinkedHashSet<>(expected);
    people.addAll(latest.keySet());
    for (PersonId person : people) {
      InvitationRevision last = latest.getOrDefault(person, new InvitationRevision(changes, 0));
      boolean turned = last.isRemoval() == expected.contains(person);
      if (turned || !latest.containsKey(person) || (changed && !last.isRemoval())) {
        InvitationRevision next = new InvitationRevision(changes, last.turns() + (turned ? 1 : 0));
        context.enqueue(
            List.of(person),
            MailKind.MEETING,
            Ids.ofBody(body),
            body + "/" + meeting,
            next.occurrence());
      }
    }
  }

  /** Returns those whose invitation has yet to go, and so can tell them about the agenda. */
  Set<PersonId> aboutToBeInvited(String body, String meeting) {
    return messages(body, meeting).stream()
        .filter(
            row ->
                row.state() == OutboxRow.State.WAITING && !InvitationRevision.of(row).isRemoval())
        .map(OutboxRow::person)
        .collect(Collectors.toSet());
  }

  /** Whether it invites its recipient to a meeting that has a case on its agenda. */
  boolean announcesCases(RenderedMail.Invitation invitation) {
    return !invitation.cancelled()
        && invitation.kind() != RenderedMail.Invitation.Kind.REMOVED
        && Engine.assess(
                bodyFile(invitation.body(), invitation.uid(), journal(invitation.body())),
                invitation.uid(),
                context.now())
            .filter(status -> !status.items().isEmpty())
            .isPresent();
  }

  private List<OutboxRow> messages(String body, String meeting) {
    return context
        .repository(OutboxRepository.class)
        .about(
            context.partnership(), MailKind.MEETING.code(), Ids.ofBody(body), body + "/" + meeting);
  }

  private static Map<PersonId, InvitationRevision> latest(List<OutboxRow> messages) {
    Map<PersonId, InvitationRevision> latest = new LinkedHashMap<>();
    for (OutboxRow row : messages) {
      latest.merge(
          row.person(), InvitationRevision.of(row), (a, b) -> a.sequence() > b.sequence() ? a : b);
    }
    return latest;
  }

  private PartnershipData.StoredJournal journal(String body) {
    return context.data().bodyJournal(body);
  }

  private BodyFile bodyFile(String body, String meeting, PartnershipData.StoredJournal journal) {
    return context.data().bodyFile(body, journal, Optional.of(meeting), context.now());
  }

  private static int changes(String meeting, List<JournalEntry> journal) {
    return (int) changesIn(meeting, journal).count();
  }

  private static Stream<JournalEntry> changesIn(String meeting, List<JournalEntry> journal) {
    return journal.stream()
        .filter(JournalEntry::effective)
        .filter(
            entry ->
                entry.event() instanceof MeetingEvent event
                    && event.meeting().equals(meeting)
                    && (event instanceof MeetingRescheduled
                        || event instanceof MeetingDetailsSet
                        || event instanceof MeetingCancelled));
  }

  /** Returns a meeting's start as these entries left it. They must include its booking. */
  static EventTime startAfter(String meeting, Stream<JournalEntry> entries) {
    return entries
        .filter(JournalEntry::effective)
        .map(JournalEntry::event)
        .flatMap(
            event -> {
              if (event instanceof MeetingEvent.MeetingCalled called
                  && called.meeting().equals(meeting)) {
                return Stream.of(called.startsAt());
              }
              return event instanceof MeetingRescheduled moved && moved.meeting().equals(meeting)
                  ? Stream.of(moved.startsAt())
                  : Stream.<EventTime>empty();
            })
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /** Returns the start that the recipient was last given, if the meeting has since moved. */
  private static Optional<EventTime> movedFrom(
      MeetingStatus meeting, List<OutboxRow> own, List<JournalEntry> journal) {
    return own.stream()
        .filter(row -> row.state() == OutboxRow.State.SENT)
        .map(row -> InvitationRevision.of(row).changes())
        .max(Comparator.naturalOrder())
        .flatMap(told -> changesIn(meeting.meeting(), journal).skip(told).findFirst())
        .map(
            next ->
                startAfter(
                    meeting.meeting(),
                    journal.stream().filter(entry -> entry.sequence() < next.sequence())))
        .filter(start -> !start.equals(meeting.startsAt()));
  }

  private static RenderedMail.Invitation.Reply reply(PersonId person, Invitees invitees) {
    return invitees
        .of(person)
        .map(
            invitee ->
                invitee.reply().isPresent()
                    ? RenderedMail.Invitation.Reply.GIVEN
                    : RenderedMail.Invitation.Reply.NEEDED)
        .orElse(RenderedMail.Invitation.Reply.BY_MEMBER);
  }

  /**
   * Renders the message for an outbox row. Empty if a later one supersedes it or the meeting has
   * been held. A person who has no role any more gets only a removal, and only after an invitation.
   */
  Optional<RenderedMail.Invitation> render(OutboxRow row) {
    int slash = row.about().lastIndexOf('/');
    String body = row.about().substring(0, slash);
    String meeting = row.about().substring(slash + 1);
    InvitationRevision revision = InvitationRevision.of(row);
    PartnershipData.StoredJournal journal = journal(body);
    List<OutboxRow> own =
        messages(body, meeting).stream()
            .filter(other -> other.person().equals(row.person()))
            .toList();
    if (!isCurrent(revision, own)
        || (!revision.isRemoval() && revision.changes() != changes(meeting, journal.entries()))) {
      return Optional.empty();
    }
    BodyFile bodyFile = bodyFile(body, meeting, journal);
    return Engine.assess(bodyFile, meeting, context.now())
        .filter(status -> context.now().isBefore(LondonTime.endOf(status.startsAt().day())))
        .filter(
            status -> revision.isRemoval() || status.cancelled() || hasRole(row.person(), status))
        .filter(status -> revision.isRemoval() || !isTooLate(row.person(), status))
        .map(
            status ->
                new RenderedMail.Invitation(
                    meeting,
                    body,
                    revision.sequence(),
                    kind(revision, status, own),
                    status.startsAt(),
                    status.mode(),
                    status.bodyName(),
                    revision.isRemoval()
                        ? MeetingDetails.NONE
                        : MeetingDetails.of(meeting, journal.entries()).heldAs(status.mode()),
                    movedFrom(status, own, journal.entries()),
                    reply(row.person(), new Invitees(bodyFile, status))));
  }

  /** Once a meeting has sat, only a guest whose item has yet to be taken needs an invitation. */
  private boolean isTooLate(PersonId person, MeetingStatus meeting) {
    return meeting.attended()
        && !meeting.cancelled()
        && !context.now().isBefore(meeting.startsAt().start())
        && meeting.items().stream()
            .noneMatch(item -> item.concluded().isEmpty() && item.invited().contains(person));
  }

  private static boolean isCurrent(InvitationRevision revision, List<OutboxRow> own) {
    return own.stream()
            .allMatch(other -> InvitationRevision.of(other).sequence() <= revision.sequence())
        && (!revision.isRemoval()
            || own.stream().anyMatch(other -> other.state() == OutboxRow.State.SENT));
  }

  /** A member whose appointment begins before the meeting is invited in advance. */
  private boolean hasRole(PersonId person, MeetingStatus meeting) {
    return Stream.of(context.today(), meeting.startsAt().day())
        .anyMatch(
            day -> !context.data().appointments().at(context.now()).heldBy(person, day).isEmpty());
  }

  private static RenderedMail.Invitation.Kind kind(
      InvitationRevision revision, MeetingStatus meeting, List<OutboxRow> own) {
    if (meeting.cancelled()) {
      return RenderedMail.Invitation.Kind.CANCELLED;
    }
    if (revision.isRemoval()) {
      return RenderedMail.Invitation.Kind.REMOVED;
    }
    return own.stream()
            .filter(other -> other.state() == OutboxRow.State.SENT)
            .anyMatch(sent -> InvitationRevision.of(sent).turns() == revision.turns())
        ? RenderedMail.Invitation.Kind.UPDATED
        : RenderedMail.Invitation.Kind.INVITED;
  }
}
