package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.FormErrorFormatter;
import org.candour.web.common.Link;
import org.candour.web.form.ErrorSummary;

/**
 * View model of what blocks the draft from being sent, with the fixes. The same checks apply when
 * it is sent.
 *
 * @param stops the problems with the draft as a whole, each with a link
 * @param playing whether its examples are still running
 */
public record DraftChecksPage(
    String action,
    String draft,
    String seen,
    List<Link> stops,
    List<ProblemView> defects,
    List<ProblemView> warnings,
    boolean playing,
    List<ExampleGroup> groups,
    ErrorSummary wrong) {

  /** One problem, with a link to where it can be fixed. */
  public record ProblemView(String where, String says, String mend, String href) {}

  static DraftChecksPage of(
      OpenDraft draft,
      List<Link> stops,
      boolean playing,
      List<ExampleGroup> groups,
      ErrorSummary wrong) {
    FormErrorFormatter plain = draft.plainChecks();
    return new DraftChecksPage(
        draft.url() + "/checks",
        draft.url(),
        draft.revisionToken(draft.draft().draft().revision()),
        stops,
        draft.defects().stream().map(defect -> wrong(draft, plain, defect)).toList(),
        draft.read().warnings().stream().map(defect -> wrong(draft, plain, defect)).toList(),
        playing,
        groups,
        wrong);
  }

  private static ProblemView wrong(
      OpenDraft draft, FormErrorFormatter plain, FrameworkError defect) {
    String at = defect.place().path();
    String where = draft.read().text().map(text -> text.breadcrumb(at)).orElse("");
    return new ProblemView(
        where.isEmpty() ? "Line " + defect.place().line() + " of the text" : where,
        plain.message(defect),
        plain.suggestedFix(defect),
        draft.read().text().isEmpty() || at.isEmpty()
            ? draft.url() + "/text#line-" + defect.place().line()
            : draft.sectionUrl(at, ""));
  }
}
