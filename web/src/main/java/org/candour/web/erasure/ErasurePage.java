package org.candour.web.erasure;

import java.util.List;
import org.candour.web.form.AnswerLine;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FormData.HiddenField;

/**
 * View model of the erasure form and its confirmation page.
 *
 * @param picks the answers of the entry itself
 * @param elsewhere other entries' answers to the same questions
 * @param chosen the selected answers, for checking
 */
public record ErasurePage(
    ErasureForm.Subject ground,
    List<Pick> picks,
    List<Pick> elsewhere,
    List<AnswerLine> chosen,
    ImpactSummary impact,
    String reason,
    List<HiddenField> carried,
    CommandOptionFields manner,
    ErrorSummary wrong) {
  /** A selectable answer. */
  public record Pick(String value, String label, String answer, boolean checked) {}
}
