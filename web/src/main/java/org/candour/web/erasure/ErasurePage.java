package org.candour.web.erasure;

import java.util.List;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.Line;
import org.candour.web.form.Submitted.Carried;
import org.candour.web.form.TermsFields;

/**
 * View model of the erasure form and its confirmation page.
 *
 * @param picks the answers of the entry itself
 * @param elsewhere other entries' answers to the same questions
 * @param chosen the selected answers, for checking
 */
public record ErasurePage(
    ErasureForm.Ground ground,
    List<Pick> picks,
    List<Pick> elsewhere,
    List<Line> chosen,
    ImpactSummary impact,
    String reason,
    List<Carried> carried,
    TermsFields manner,
    ErrorSummary wrong) {
  /** A selectable answer. */
  public record Pick(String value, String label, String answer, boolean checked) {}
}
