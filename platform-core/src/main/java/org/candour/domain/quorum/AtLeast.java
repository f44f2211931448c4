package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;

/**
 * A quorum of a minimum number of members.
 *
 * @param of the party they must belong to; empty for any member
 */
public record AtLeast(int count, Optional<QuorumParty> of, RemoteAttendanceRule remote)
    implements Quorum {
  public AtLeast {
    if (count < 1) {
      throw new IllegalArgumentException("a quorum asks for at least one person");
    }
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    return QuorumVerdict.of(
        List.of(need(of.map(counted::membersOf).orElse(counted.heads()))), counted.notCounted());
  }

  private QuorumRequirement need(List<CountedPerson> here) {
    return MemberCountRequirements.need(count, here, from());
  }

  private String from() {
    return of.map(party -> " from " + party.label()).orElse("");
  }

  @Override
  public String displayText() {
    return "At least " + MemberCountRequirements.members(count) + from() + ".";
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
