package org.candour.engine.meetings;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;

/**
 * Refuses the votes of members who have withdrawn from an item. A sitting leaves them out, so its
 * count could say only that they were not present.
 */
public final class ConflictedVotes {
  private ConflictedVotes() {}

  /**
   * Returns a reason for each such vote.
   *
   * @param caseId the case that the item is about, if it is about one
   */
  public static List<Reason> in(
      Sitting sitting, Optional<String> caseId, MeetingStatus meeting, BodyFile bodyFile) {
    Set<PersonId> withdrawn = new HashSet<>();
    caseId.map(bodyFile.cases()::get).ifPresent(summary -> withdrawn.addAll(summary.excluded()));
    bodyFile
        .journal()
        .active(InterestDeclared.class)
        .filter(interest -> sitting.isOf(bodyFile.body(), interest.meeting(), interest.item()))
        .forEach(interest -> withdrawn.add(interest.person()));
    // An interest that was declared after the vote does not undo it.
    sitting.present().forEach(attendee -> withdrawn.remove(attendee.person()));
    return sitting.votes().stream()
        .map(Vote::person)
        .distinct()
        .filter(withdrawn::contains)
        .map(
            person ->
                Reason.integrity(
                        "votes",
                        describe(person, meeting)
                            + " has a conflict of interest in this item, so cannot vote on it.")
                    .withRemedy("Record the result without their vote."))
        .toList();
  }

  private static String describe(PersonId person, MeetingStatus meeting) {
    return meeting.present().stream()
        .filter(attendee -> attendee.person().equals(person))
        .map(Attendee::shownAs)
        .findFirst()
        .orElse("One of the voters");
  }
}
