package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Sentence;

/**
 * The framework sets no quorum. A recommended one may be shown, but is enforced only once the
 * partnership adopts it.
 */
public record QuorumNotSet(Optional<Quorum> recommended, boolean adopted) implements Quorum {
  /** Returns an unset quorum with no recommendation. */
  public static QuorumNotSet silent() {
    return new QuorumNotSet(Optional.empty(), false);
  }

  @Override
  public QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy) {
    Optional<QuorumVerdict> would = recommended.map(quorum -> quorum.evaluate(present, occupancy));
    if (adopted && would.isPresent()) {
      return would.get();
    }
    return new QuorumVerdict(
        QuorumVerdict.State.NOT_SET,
        QuorumVerdict.NOT_SET + would.map(this::recommendationResult).orElse(""),
        would.map(QuorumVerdict::needs).orElse(List.of()),
        would.map(QuorumVerdict::notCounted).orElse(List.of()));
  }

  private String recommendationResult(QuorumVerdict would) {
    return recommendation()
        + (would.allows() ? " That would be met." : " That would not be met.")
        + " It will only apply if the partnership adopts it.";
  }

  private String recommendation() {
    return recommended
        .map(quorum -> " Recommended: " + Sentence.uncapitalise(quorum.displayText()))
        .orElse("");
  }

  @Override
  public String displayText() {
    return adopted && recommended.isPresent()
        ? recommended.get().displayText()
        : QuorumVerdict.NOT_SET + recommendation();
  }

  @Override
  public Optional<RemoteAttendanceRule> remoteRule() {
    return recommended.flatMap(Quorum::remoteRule);
  }
}
