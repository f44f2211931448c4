package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Sentence;

/**
 * A quorum of a minimum number of members, with a cap on the share from one group: "six members, of
 * whom no more than half councillors". That wording is ambiguous, so the interpretation is an
 * explicit setting.
 *
 * @param capped the capped group, with a plural label ("councillors")
 */
public record CappedQuorum(
    int count, QuorumParty capped, Share atMost, Reading reading, RemoteAttendanceRule remote)
    implements Quorum {

  /** The base of the share. */
  public enum Reading {
    /**
     * The number required: among those present there are six of whom at most three are in the
     * group.
     */
    OF_THOSE_NEEDED,
    /** All those present who count. */
    OF_ALL_PRESENT
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    List<CountedPerson> others =
        counted.heads().stream().filter(countedPerson -> !countedPerson.belongsTo(capped)).toList();
    int all = counted.heads().size();
    int needed =
        reading == Reading.OF_THOSE_NEEDED
            ? count - atMost.of(count)
            : atMost.othersFor(all - others.size());
    return QuorumVerdict.of(
        List.of(
            MemberCountRequirements.need(count, counted.heads(), ""),
            MemberCountRequirements.need(needed, others, " other than " + capped.label())),
        counted.notCounted());
  }

  /** Returns the minimum number of members needed from outside the capped group. */
  public int othersNeeded() {
    return count - atMost.of(count);
  }

  @Override
  public String displayText() {
    String whom = reading == Reading.OF_THOSE_NEEDED ? "of those " + count : "of all present";
    return Sentence.capitalise(
        "at least "
            + MemberCountRequirements.members(count)
            + ", and "
            + whom
            + " at most "
            + atMost.describe()
            + " "
            + capped.label()
            + ".");
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
