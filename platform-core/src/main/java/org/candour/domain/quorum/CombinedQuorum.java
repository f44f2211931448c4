package org.candour.domain.quorum;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Attendee;

/** Several quorums that must all be met. */
public record CombinedQuorum(List<Quorum> parts) implements Quorum {
  public CombinedQuorum {
    parts = List.copyOf(parts);
    if (parts.stream().anyMatch(QuorumNotSet.class::isInstance)) {
      throw new IllegalArgumentException("a quorum that is not set stands alone");
    }
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    List<QuorumVerdict> verdicts =
        parts.stream().map(part -> part.evaluate(present, occupancy)).toList();
    Set<UncountedAttendee> out = new LinkedHashSet<>();
    verdicts.forEach(verdict -> out.addAll(verdict.notCounted()));
    return QuorumVerdict.of(
        verdicts.stream().flatMap(verdict -> verdict.needs().stream()).toList(), List.copyOf(out));
  }

  @Override
  public String displayText() {
    return String.join(" ", parts.stream().map(Quorum::displayText).toList());
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return parts.stream().flatMap(part -> part.remoteRule().stream()).findFirst();
  }
}
