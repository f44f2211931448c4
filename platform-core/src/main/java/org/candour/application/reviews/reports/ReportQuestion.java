package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.sections.SectionGap;

/**
 * A question that the policy leaves to a section of the report.
 *
 * @param required whether sign-off needs its answer
 * @param answer empty until it is answered
 * @param listed whether the list of recommendations answers it
 * @param sources the ids that its section is drafted from, after the previous question's and up to
 *     its own
 * @param draft Markdown from those answers, for the author to confirm
 */
public record ReportQuestion(
    String id,
    String label,
    Optional<String> hint,
    boolean required,
    String answer,
    boolean listed,
    List<String> sources,
    String draft) {
  /** Returns the gap that it leaves until it is answered. */
  public Optional<SectionGap> gap(List<String> recommendations) {
    String task = listed ? "Add recommendations, or enter “None”" : "Answer “" + label + "”";
    return answer.isEmpty() && (!listed || recommendations.isEmpty())
        ? Optional.of(new SectionGap(task, required))
        : Optional.empty();
  }
}
