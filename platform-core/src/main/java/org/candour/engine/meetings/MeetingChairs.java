package org.candour.engine.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.KnownEntry;

/** Determines who counts as a meeting's chair, including before anyone has taken the chair. */
public record MeetingChairs(BodyFile bodyFile, MeetingStatus meeting) {
  /**
   * Whether the person is the one whom the policy names for the meeting or an item, or is in the
   * chair. A turn in the chair that a member recorded for themselves is ignored, because any member
   * can record one.
   */
  public boolean includes(PersonId person, Instant now) {
    Optional<PersonId> general =
        BusinessSitting.general(bodyFile, meeting, now)
            .chair()
            .designated(bodyFile.appointments(), meeting.startsAt().day());
    List<PersonId> named =
        Stream.concat(
                Stream.of(general),
                meeting.items().stream().map(MeetingStatus.ItemStanding::designatedChair))
            .flatMap(Optional::stream)
            .toList();
    return named.contains(person)
        || (meeting.present().stream().anyMatch(attendee -> attendee.person().equals(person))
            && Presence.chair(
                    meeting.meeting(), bodyFile.journal(), now, turn -> counts(turn, named))
                .equals(Optional.of(person)));
  }

  private boolean counts(KnownEntry turn, List<PersonId> named) {
    PersonId chair = ((ChairTaken) turn.event()).person();
    return !turn.entry().metadata().by().person().equals(chair)
        || named.contains(chair)
        || Authority.recordedByBusinessUnit(
            turn.entry(), bodyFile.frameworks(), bodyFile.appointments());
  }
}
