package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.document.drawing.Drawing;
import org.candour.document.pdf.Passage;
import org.candour.domain.pathway.ReportTemplate;

/**
 * One section of a report.
 *
 * @param genogram follows the leading tables, if the section lists a family with relatives
 * @param text the saved text, or else the draft
 * @param draft the text that the record gives
 * @param revision the sequence number of the entry that last saved it; 0 if there is none
 * @param edit who saved the text; empty while the section follows the record
 */
public record ReportSection(
    ReportTemplate.Section template,
    int number,
    List<Passage.Table> leadingTables,
    Optional<Drawing> genogram,
    String text,
    List<Passage.Table> trailingTables,
    String draft,
    long revision,
    Optional<ReportView.Act> edit) {

  /** The columns of a table of labelled values, which a page shows as a summary list. */
  public static final List<String> DETAIL_COLUMNS = List.of("Item", "Details");

  public ReportSection {
    leadingTables = List.copyOf(leadingTables);
    trailingTables = List.copyOf(trailingTables);
  }

  public String id() {
    return template.id();
  }

  public String heading() {
    return number + ". " + template.name();
  }

  public boolean isEmpty() {
    return text.isEmpty() && leadingTables.isEmpty() && trailingTables.isEmpty();
  }

  /** Whether it has to be written before the report can be sent for sign-off. */
  public boolean isMissing() {
    return isEmpty() && !template.optional();
  }
}
