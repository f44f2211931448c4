package org.candour.engine.documents;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.pathway.PublicationRules;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Finds the steps that a lenient API client recorded for a report that still does not exist. */
public final class MissingReport {
  private MissingReport() {}

  /** Returns the ids of the steps that signed off or published such a report. */
  public static Set<String> steps(ReviewStatus review, Journal journal) {
    Set<String> gaps = new HashSet<>();
    for (KnownEntry entry : journal.known()) {
      for (EntryFlag flag : entry.entry().verdict().marks()) {
        if (flag.kind() == EntryFlag.Kind.GAP && entry.isActive()) {
          gaps.add(flag.says());
        }
      }
    }
    if (gaps.isEmpty()) {
      return Set.of();
    }
    Set<String> steps = new HashSet<>();
    ReviewDocuments documents = ReviewDocuments.of(review, journal);
    for (StepStatus publishing : review.steps()) {
      PublicationRules.of(publishing.step())
          .flatMap(PublicationRules::document)
          .filter(report -> documents.versions(report, Optional.empty()).isEmpty())
          .filter(report -> questions(review, report).map(Gaps::without).anyMatch(gaps::contains))
          .stream()
          .flatMap(
              report -> Stream.concat(Stream.of(publishing), documents.signOffs(report).stream()))
          .filter(step -> step.state() == StepStatus.State.MET)
          .forEach(step -> steps.add(step.step().id()));
    }
    return steps;
  }

  private static Stream<PathwayQuestion> questions(ReviewStatus review, String document) {
    return review.type().steps().stream()
        .flatMap(step -> step.questions().stream())
        .filter(question -> question.field().id().equals(document));
  }
}
