package org.candour.web.records.erasure;

import java.util.List;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;

/**
 * View model of the erasure form and its confirmation page.
 *
 * @param answers the answers of the entry itself
 * @param otherEntries other entries' answers to the same questions
 * @param chosen the selected answers, for checking
 */
public record ErasurePage(
    ErasureForm.Subject subject,
    List<Pick> answers,
    List<Pick> otherEntries,
    List<AnswerLine> chosen,
    ImpactSummary impact,
    String reason,
    List<HiddenField> carried,
    CommandOptionFields options,
    ErrorSummary errors) {
  /** A selectable answer. */
  public record Pick(String value, String label, String answer, boolean checked) {}
}
