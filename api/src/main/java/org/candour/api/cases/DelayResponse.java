package org.candour.api.cases;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.journal.DelayKind;
import org.candour.engine.assessment.Delay;

/** A delay of a review, without its reason. */
public record DelayResponse(
    DelayKind cause,
    String label,
    LocalDate since,
    Optional<LocalDate> reviewBy,
    Optional<LocalDate> ended) {
  static DelayResponse of(Delay delay) {
    return new DelayResponse(
        delay.kind(), delay.statusText(), delay.since(), delay.reviewBy(), delay.ended());
  }
}
