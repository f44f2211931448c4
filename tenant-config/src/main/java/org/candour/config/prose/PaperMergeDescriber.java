package org.candour.config.prose;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.pathway.Paper;

/** Describes how a paper merges the entries of several answers into one ordered list. */
record PaperMergeDescriber(FrameworkDisplayNames displayNames, Paper paper) {
  String describe(Paper.Merge merge) {
    Optional<Field> asked =
        Optional.ofNullable(displayNames.framework().reviews().get(paper.review()))
            .flatMap(paper::mergedField);
    String by =
        asked.map(Field::parts).orElse(List.of()).stream()
            .map(GroupSubfield::field)
            .filter(part -> part.id().equals(merge.by()))
            .map(Field::label)
            .findFirst()
            .orElse(merge.by());
    return "In “"
        + displayNames.review(paper.review())
        + "”, the entries for “"
        + asked.map(Field::label).orElse(merge.question())
        + "” are merged and sorted by “"
        + by
        + "”. Each shows the agency that provided it.";
  }
}
