package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.sections.ReportText;

/**
 * What the editor shows in a section's boxes, apart from its questions.
 *
 * @param text the section's own text, without what its questions and other boxes hold
 * @param recorded what that text is while it follows the record
 * @param recommendations those that agencies made, to start the list with
 */
public record SectionBoxes(
    ReportText text, ReportText recorded, List<ReportBox> others, List<String> recommendations) {
  public SectionBoxes {
    others = List.copyOf(others);
    recommendations = List.copyOf(recommendations);
  }

  Optional<ReportBox> find(String id) {
    return others.stream().filter(box -> box.id().equals(id)).findFirst();
  }
}
