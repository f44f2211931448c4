package org.candour.api.meetings;

import java.util.List;
import org.candour.quorum.QuorumVerdict;

/** Whether a meeting is quorate for an item, as text and as structured data. */
public record QuorumBody(
    QuorumVerdict.State state, String says, List<NeedBody> needs, List<NotCountedBody> notCounted) {

  /** One requirement of the quorum. */
  public record NeedBody(
      String label, int needed, int here, boolean met, List<String> metBy, String says) {}

  /** An attendee who does not count towards the quorum, with the reason. */
  public record NotCountedBody(AttendeeBody attendee, String says) {}

  public static QuorumBody of(QuorumVerdict verdict) {
    return new QuorumBody(
        verdict.state(),
        verdict.says(),
        verdict.needs().stream()
            .map(n -> new NeedBody(n.label(), n.needed(), n.here(), n.met(), n.metBy(), n.says()))
            .toList(),
        verdict.notCounted().stream()
            .map(n -> new NotCountedBody(AttendeeBody.of(n.attendee()), n.says()))
            .toList());
  }
}
