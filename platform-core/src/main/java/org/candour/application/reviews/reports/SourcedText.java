package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.reports.ReviewAnswer;

/**
 * A run of a section's paragraphs: the author's own, or one answer copied from the record.
 *
 * @param markdown the words, without the name of their source
 * @param source the answer that they were copied from
 * @param edited whether the author has changed the copy
 * @param quoted whether it comes from elsewhere in the record than the section's own sources
 */
record SourcedText(String markdown, Optional<ReviewAnswer> source, boolean edited, boolean quoted) {
  static SourcedText own(String markdown) {
    return new SourcedText(markdown, Optional.empty(), false, false);
  }

  List<Passage> passages() {
    return ReportText.markdown(markdown).passages();
  }
}
