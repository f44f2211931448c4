package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditTarget;
import org.candour.config.form.FormErrorFormatter;
import org.candour.web.common.Link;

/**
 * View model of what blocks the draft from being sent, with the fixes. The same checks apply when
 * it is sent.
 *
 * @param blockers the problems with the draft as a whole, each with a link
 * @param review its changes and open questions
 */
public record DraftChecksPage(
    String action,
    String draft,
    String seen,
    List<Link> blockers,
    List<ProblemView> frameworkErrors,
    List<ProblemView> warnings,
    DraftReviewForm.View review) {

  /** One problem, with a link to where it can be fixed. */
  public record ProblemView(String where, String message, String fix, String href) {}

  static DraftChecksPage of(OpenDraft draft, List<Link> blockers, DraftReviewForm.View review) {
    FormErrorFormatter formatter = draft.plainChecks();
    return new DraftChecksPage(
        draft.url() + "/checks",
        draft.url(),
        draft.revisionToken(draft.newestRevision()),
        blockers,
        draft.frameworkErrors().stream().map(error -> problem(draft, formatter, error)).toList(),
        draft.read().draftWarnings().stream()
            .filter(warning -> warning.kind() != FrameworkError.Kind.DROPPED_WHEN_CLOSED)
            .map(error -> problem(draft, formatter, error))
            .toList(),
        review);
  }

  private static ProblemView problem(
      OpenDraft draft, FormErrorFormatter formatter, FrameworkError error) {
    String at = error.location().path();
    String where = draft.read().text().map(policy -> policy.breadcrumb(at)).orElse("");
    return new ProblemView(
        where.isEmpty() ? "Line " + error.location().line() + " of the text" : where,
        formatter.message(error),
        formatter.suggestedFix(error),
        draft.read().text().isEmpty() || at.isEmpty()
            ? draft.url() + "/text#line-" + error.location().line()
            : draft.sectionUrl(EditTarget.pathToFix(error), ""));
  }
}
