package org.candour.domain.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Sentence;

/**
 * A quorum of one person from each party. A second person from one party does not make up for
 * another's absence.
 */
public record EachOf(List<QuorumParty> parties, RemoteAttendanceRule remote) implements Quorum {
  public EachOf {
    parties = parties.stream().distinct().toList();
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    PartyMatching matching = PartyMatching.of(counted.heads(), parties);
    List<QuorumRequirement> needs = new ArrayList<>();
    parties.forEach(
        party -> needs.add(need(party, matching.by(party), matching.attendeesFrom(party))));
    return QuorumVerdict.of(needs, counted.notCounted());
  }

  private static QuorumRequirement need(
      QuorumParty party, Optional<CountedPerson> met, List<CountedPerson> all) {
    List<String> names = Headcount.names(all.stream());
    String message =
        met.isPresent()
            ? Sentence.capitalise(party.label()) + ": " + Sentence.and(names) + "."
            : party.absenceMessage();
    return new QuorumRequirement(
        party.label(), 1, met.isPresent() ? 1 : 0, names, message, party.requirementText(), true);
  }

  @Override
  public String displayText() {
    return "One from each of: "
        + Sentence.and(parties.stream().map(QuorumParty::label).toList())
        + ".";
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
