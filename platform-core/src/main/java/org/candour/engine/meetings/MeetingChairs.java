package org.candour.engine.meetings;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;

/** Determines who counts as a meeting's chair, including before anyone has taken the chair. */
public record MeetingChairs(BodyFile bodyFile, MeetingStatus meeting) {
  /** Whether the person is in the chair, or is the one whom the policy names for it or an item. */
  public boolean includes(PersonId person, Instant now) {
    Optional<PersonId> general =
        BusinessSitting.general(bodyFile, meeting, now)
            .chair()
            .designated(bodyFile.appointments(), meeting.startsAt().day());
    return Stream.concat(
            Stream.of(meeting.chair(), general),
            meeting.items().stream().map(MeetingStatus.ItemStanding::designatedChair))
        .flatMap(Optional::stream)
        .anyMatch(person::equals);
  }
}
