package org.candour.engine.assessment;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;

/**
 * Finds the first instant at which time alone could change an assessment or anyone's access.
 *
 * <p>A rule that reads the time of day must add its instants here, or cached assessments will miss
 * it. Rules that read only the date are covered by midnight.
 */
public final class AssessmentValidity {
  private final Instant now;
  private Instant until;

  private AssessmentValidity(Instant now) {
    this.now = now;
    this.until = LondonTime.endOf(LondonTime.dayOf(now));
  }

  /** Returns the exclusive end of the interval that begins at the time of a current assessment. */
  public static Instant until(CaseFile caseFile, Assessment assessment) {
    AssessmentValidity validity = new AssessmentValidity(assessment.about());
    // another node's clock may be ahead
    caseFile.journal().forEach(entry -> validity.endBy(entry.metadata().recorded()));
    caseFile.appointments().departures().forEach(validity::endBy);
    for (ReviewStatus review : assessment.all()) {
      for (StepDeadline due : review.due()) {
        due.dueBefore().ifPresent(validity::endBy);
        due.calculation().ifPresent(uncapped -> validity.endBy(uncapped.tooLateFrom()));
        due.opens().ifPresent(validity::endByOpening);
      }
    }
    return validity.until;
  }

  private void endByOpening(DeadlineCalculation opens) {
    Instant minute = now.truncatedTo(ChronoUnit.MINUTES);
    Instant anchor = opens.anchor().start();
    endBy(opens.reached());
    if (opens.reached().isAfter(now) || anchor.equals(minute)) {
      // a "too early" reason quotes the current minute, and a lead time may count from it
      endBy(minute.plus(1, ChronoUnit.MINUTES));
    }
  }

  private void endBy(Instant change) {
    if (change.isAfter(now) && change.isBefore(until)) {
      until = change;
    }
  }
}
