package org.candour.application.reviews.reports;

import java.util.Map;
import org.candour.application.common.sections.ReportText;

/**
 * A box that Candour adds to a section: the summary, a statement about the present, an agency's
 * involvement or the choice of events.
 *
 * @param id one of {@link ReportBoxIds}
 * @param text Markdown, or the ids of the choices that are ticked
 * @param recorded the Markdown that the record gives it; empty if it gives none
 * @param files the names of the files to read before writing it, by file id
 * @param choices the labels of its tick boxes, by id; empty for a box of text
 */
public record ReportBox(
    String id,
    String label,
    String hint,
    String text,
    String recorded,
    Map<String, String> files,
    Map<String, String> choices) {

  static ReportBox ofText(String id, String label, String hint, String text, String recorded) {
    return new ReportBox(id, label, hint, text, recorded, Map.of(), Map.of());
  }

  /** Whether a text is the record's own, as it was shown or as the editor sends it back. */
  boolean isCopy(String typed) {
    return typed.equals(recorded)
        || typed.equals(ReportText.entered(recorded, ReportText.Format.MARKDOWN).source());
  }

  /** Whether the report would leave something out until the author has filled it in. */
  public boolean awaitsAuthor() {
    return text.isEmpty() && !(files.isEmpty() && choices.isEmpty());
  }
}
