package org.candour.engine.meetings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.tenancy.PersonId;

/**
 * What conflicts of interest mean for an item before its meeting.
 *
 * @param conflicted the people who are expected, but can take no part in it
 * @param missing what its quorum would still need if everyone else who is expected came
 */
public record ConflictOutlook(List<PersonId> conflicted, List<String> missing) {
  public ConflictOutlook {
    conflicted = List.copyOf(conflicted);
    missing = List.copyOf(missing);
  }

  /** Returns empty if no one who is expected has a conflict in the item's case. */
  public static Optional<ConflictOutlook> of(
      BodyFile bodyFile, MeetingStatus meeting, MeetingStatus.ItemStanding item) {
    Set<PersonId> excluded =
        bodyFile.conflicted(meeting.meeting(), item.caseId(), Optional.empty());
    if (excluded.isEmpty()) {
      return Optional.empty();
    }
    List<AttendanceEvent.Arrived> expected =
        new Invitees(bodyFile, meeting)
            .all().stream()
                .filter(invitee -> !invitee.seats().isEmpty())
                .flatMap(invitee -> arrival(invitee, meeting).stream())
                .toList();
    List<PersonId> conflicted =
        expected.stream()
            .map(AttendanceEvent.Arrived::person)
            .filter(excluded::contains)
            .distinct()
            .toList();
    if (conflicted.isEmpty()) {
      return Optional.empty();
    }
    List<String> missing =
        new MeetingReader(bodyFile, meeting.startsAt().start())
            .quorumWith(meeting, item.item(), expected)
            .filter(verdict -> !verdict.allows())
            .map(QuorumVerdict::missing)
            .orElse(List.of());
    return Optional.of(new ConflictOutlook(conflicted, missing));
  }

  /** A member who has sent apologies is replaced by the deputy whom they named, if any. */
  private static Optional<AttendanceEvent.Arrived> arrival(
      Invitees.Invitee invitee, MeetingStatus meeting) {
    Optional<PersonId> coming =
        invitee.apologises()
            ? invitee.reply().flatMap(MeetingEvent.MeetingInvitationAnswered::deputy)
            : Optional.of(invitee.person());
    return coming.map(
        person ->
            new AttendanceEvent.Arrived(
                meeting.meeting(),
                person,
                Optional.empty(),
                Optional.empty(),
                invitee.apologises() ? AttendanceClass.DEPUTY : AttendanceClass.MEMBER,
                meeting.mode()));
  }
}
