package org.candour.config.lint;

import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;

/**
 * Reports a paper that merges the entries of a question which none of its sources asks, or sorts
 * them by a field that is not a date.
 */
final class PaperEntriesCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Paper paper : framework.papers().values()) {
      ReviewType type = framework.reviews().get(paper.review());
      if (type == null || paper.merges().isEmpty()) {
        continue;
      }
      Paper.Merge merge = paper.merges().get();
      Violations inPaper = found.in("papers." + paper.id());
      Optional<Field> asked = paper.mergedField(type);
      if (asked.isEmpty()) {
        inPaper.dangling(
            "entries of",
            "question with entries in the sources of “" + paper.name() + "” called",
            merge.question());
      } else if (asked.get().parts().stream()
          .map(part -> part.field())
          .noneMatch(part -> part.id().equals(merge.by()) && part.kind().isDate())) {
        inPaper.dangling("in order of", "date in “" + asked.get().label() + "” called", merge.by());
      }
    }
  }
}
