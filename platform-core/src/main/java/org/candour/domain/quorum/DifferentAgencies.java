package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Plural;

/**
 * A quorum of members from a minimum number of different agencies. Each agency counts once.
 *
 * @param among the kind of agency that is counted; empty for all
 */
public record DifferentAgencies(int count, Optional<QuorumParty> among, RemoteAttendanceRule remote)
    implements Quorum {
  public DifferentAgencies {
    if (count < 2) {
      throw new IllegalArgumentException("different agencies are at least two");
    }
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    List<CountedPerson> people =
        counted.heads().stream()
            .filter(person -> among.map(person::belongsTo).orElse(true))
            .toList();
    List<String> agencies =
        people.stream()
            .flatMap(countedPerson -> countedPerson.agency().stream())
            .distinct()
            .toList();
    int here = agencies.size();
    String message =
        "Representatives of "
            + Plural.count(here, "agency", "different agencies")
            + kind()
            + " are present; "
            + count
            + " needed.";
    QuorumRequirement need =
        new QuorumRequirement(
            count + " different agencies" + kind(),
            count,
            here,
            Headcount.names(people.stream()),
            message,
            "a representative from "
                + (count - here)
                + " more "
                + Plural.choose(count - here, "agency", "agencies")
                + kind(),
            false);
    return QuorumVerdict.of(List.of(need), counted.notCounted());
  }

  @Override
  public String displayText() {
    return "Representatives of at least " + count + " different agencies" + kind() + ".";
  }

  private String kind() {
    return among.map(party -> " among " + party.label()).orElse("");
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
