package org.candour.api.meetings;

import java.util.List;
import org.candour.domain.quorum.QuorumVerdict;

/** Whether a meeting is quorate for an item, as text and as structured data. */
public record QuorumResponse(
    QuorumVerdict.State state,
    String says,
    List<NeedResponse> needs,
    List<NotCountedResponse> notCounted) {

  /** One requirement of the quorum. */
  public record NeedResponse(
      String label, int needed, int here, boolean met, List<String> metBy, String says) {}

  /** An attendee who does not count towards the quorum, with the reason. */
  public record NotCountedResponse(AttendeeResponse attendee, String says) {}

  public static QuorumResponse of(QuorumVerdict verdict) {
    return new QuorumResponse(
        verdict.state(),
        verdict.message(),
        verdict.needs().stream()
            .map(
                n ->
                    new NeedResponse(
                        n.label(), n.needed(), n.presentCount(), n.met(), n.metBy(), n.message()))
            .toList(),
        verdict.notCounted().stream()
            .map(n -> new NotCountedResponse(AttendeeResponse.of(n.attendee()), n.message()))
            .toList());
  }
}
