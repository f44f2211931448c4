package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import org.candour.document.write.pdf.Passage;

/**
 * One version of a report's content.
 *
 * @param subtitle its recipient and references
 * @param opening the decision and summary, up to the sign-off; empty before layout 5
 */
record ReportBody(String subtitle, List<Passage> opening, List<ReportSection> sections) {

  /** Whether another version says the same. */
  boolean readsAs(ReportBody other) {
    return content().equals(other.content());
  }

  private List<Object> content() {
    List<Object> content = new ArrayList<>(List.of(subtitle, opening));
    for (ReportSection section : sections) {
      content.add(
          List.of(
              section.leadingTables(),
              section.genogram(),
              section.content(),
              section.passages(),
              section.recommendations(),
              section.trailingTables()));
    }
    return content;
  }
}
