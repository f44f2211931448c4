package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.form.Field;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReviewAnswer;

/**
 * Part of a report's narrative, with what its margin says.
 *
 * @param question what it answers; empty for the author's own text, and for a quotation within it
 * @param agency the agency whose words they are; otherwise empty
 * @param note its source and dates
 * @param copied the answer that it was copied from
 */
record NarrativePart(
    Optional<Field> question,
    String agency,
    String note,
    Optional<ReviewAnswer> copied,
    List<Passage> passages) {

  static NarrativePart own(Optional<Field> question, String note, List<Passage> passages) {
    return new NarrativePart(question, "", note, Optional.empty(), passages);
  }

  NarrativePart withPassages(List<Passage> others) {
    return new NarrativePart(question, agency, note, copied, others);
  }

  /** Whether it is the author's own text, under no question. */
  boolean isLoose() {
    return question.isEmpty() && copied.isEmpty();
  }

  /** Whether it answers, or was copied from, a question of some kind. */
  boolean concerns(Predicate<Field> kind) {
    return question.filter(kind).isPresent()
        || copied.map(ReviewAnswer::field).filter(kind).isPresent();
  }

  static boolean fitSummary(List<NarrativePart> parts) {
    return ReportBoxIds.fitsSummary(
        parts.stream()
            .flatMap(part -> part.passages().stream())
            .flatMap(PlainPassages::texts)
            .collect(Collectors.joining(" ")));
  }
}
