package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;

/** A quorum of members from a minimum number of different agencies. Each agency counts once. */
public record DifferentAgencies(int count, RemoteAttendanceRule remote) implements Quorum {
  public DifferentAgencies {
    if (count < 2) {
      throw new IllegalArgumentException("different agencies are at least two");
    }
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Headcount counted = QuorumHeadcounts.among(present, remote);
    List<String> agencies =
        counted.heads().stream()
            .flatMap(countedPerson -> countedPerson.agency().stream())
            .distinct()
            .toList();
    int here = agencies.size();
    String says =
        "Representatives of "
            + here
            + (here == 1 ? " agency are present; " : " different agencies are present; ")
            + count
            + " needed.";
    QuorumRequirement need =
        new QuorumRequirement(
            count + " different agencies",
            count,
            here,
            Headcount.names(counted.heads().stream()),
            says,
            "a representative from "
                + (count - here)
                + " more "
                + (count - here == 1 ? "agency" : "agencies"),
            false);
    return QuorumVerdict.of(List.of(need), counted.notCounted());
  }

  @Override
  public String words() {
    return "Representatives of at least " + count + " different agencies.";
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return Optional.of(remote);
  }
}
