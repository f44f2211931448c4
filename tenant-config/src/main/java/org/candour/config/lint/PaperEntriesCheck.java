package org.candour.config.lint;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;

/**
 * Reports a paper that merges the entries of a question which none of its sources asks, or sorts
 * them by a field that is not a date.
 */
final class PaperEntriesCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.papers().values().stream()
        .flatMap(
            paper ->
                paper.merges().stream()
                    .flatMap(
                        merge ->
                            Optional.ofNullable(framework.reviews().get(paper.review())).stream()
                                .flatMap(type -> of(type, paper, merge).stream())));
  }

  private static Optional<Violation> of(ReviewType type, Paper paper, Paper.Merge merge) {
    String path = "papers." + paper.id();
    Optional<Field> asked = paper.mergedField(type);
    if (asked.isEmpty()) {
      return Optional.of(
          Violation.dangling(
              path + ".entries of",
              "question with entries in the sources of “" + paper.name() + "” called",
              merge.question()));
    }
    return asked.get().parts().stream()
            .map(part -> part.field())
            .anyMatch(part -> part.id().equals(merge.by()) && isDate(part))
        ? Optional.empty()
        : Optional.of(
            Violation.dangling(
                path + ".in order of", "date in “" + asked.get().label() + "” called", merge.by()));
  }

  private static boolean isDate(Field part) {
    return part.kind() == FieldKind.DAY || part.kind() == FieldKind.MOMENT;
  }
}
