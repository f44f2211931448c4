package org.candour.application.reporting.exceptions;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.ReviewExceptions;
import org.candour.engine.summary.ReviewSummary;

/**
 * One review's exceptions in words, whether owed or settled. They reveal its outcome, so show them
 * only to someone who may know that.
 *
 * @param limits each time limit that counts, with when it was due and done
 */
public record CaseExceptions(
    List<ExceptionLine> lines, List<ReviewExceptions.Limit> limits, Set<Kind> measured) {

  /** Stands in for a count that a policy or an import cannot give. */
  public static final String NOT_MEASURED = "Not measured";

  /** Words those of a review that was read as at a day. */
  public static CaseExceptions of(ReviewSummary review, Framework framework) {
    return of(review.exceptions(), framework);
  }

  /** Finds those of one review in a loaded case. */
  public static CaseExceptions of(
      CaseFile caseFile, Assessment assessment, String review, Framework framework) {
    LocalDate today = LondonTime.dayOf(assessment.about());
    return of(
        new CaseSummariser(caseFile, assessment)
            .summarise("", List.of()).reviews().stream()
                .filter(summary -> summary.review().equals(review))
                .findFirst()
                .flatMap(summary -> summary.asAt(today))
                .map(ReviewSummary::exceptions)
                .orElse(ReviewExceptions.NOT_MEASURED),
        framework);
  }

  private static CaseExceptions of(ReviewExceptions found, Framework framework) {
    return new CaseExceptions(
        found.items().stream().map(item -> ExceptionLine.of(item, framework)).toList(),
        found.limits(),
        found.measured());
  }

  /** Returns a few words for each, with the late returns together, such as "2 returns late". */
  public List<String> brief() {
    long returns = lines.stream().filter(line -> line.kind() == Kind.RETURN_LATE).count();
    return Stream.concat(
            lines.stream()
                .filter(line -> line.kind() != Kind.RETURN_LATE)
                .map(ExceptionLine::brief),
            returns == 0 ? Stream.empty() : Stream.of(Plural.count(returns, "return") + " late"))
        .distinct()
        .toList();
  }

  /** Returns the words for a table's cell, which are never empty. */
  public String summary() {
    if (lines.isEmpty()) {
      return measured.isEmpty() ? NOT_MEASURED : "None";
    }
    return String.join(". ", brief());
  }
}
