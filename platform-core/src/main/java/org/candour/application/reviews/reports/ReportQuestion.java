package org.candour.application.reviews.reports;

import java.util.Optional;
import org.candour.application.common.sections.SectionGap;

/**
 * A question that the policy leaves to a section of the report.
 *
 * @param required whether sign-off needs its answer
 * @param answer empty until it is answered
 */
public record ReportQuestion(
    String id, String label, Optional<String> hint, boolean required, String answer) {
  /** Returns the gap that it leaves until it is answered. */
  public Optional<SectionGap> gap() {
    return answer.isEmpty()
        ? Optional.of(new SectionGap("Answer “" + label + "”", required))
        : Optional.empty();
  }
}
