package org.candour.web.reviews.commission;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.Question;

/**
 * View model of a form of the reviewer tab.
 *
 * @param unmet the criteria that the candidate being appointed does not meet
 * @param decidedBy who makes the appointment; empty for any other form
 */
public record CommissionFormPage(
    String caption,
    String heading,
    String action,
    String back,
    List<String> introduction,
    List<String> unmet,
    List<Question> questions,
    String decidedBy,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {

  static CommissionFormPage of(CommissionForm form, List<FieldError> errors) {
    CaseView view = form.view();
    return new CommissionFormPage(
        form.review().review().type().name() + ", " + view.reference(),
        form.kind().heading(),
        form.kind().url(view, form.review().id(), form.entry()),
        ReviewerPage.url(view),
        form.introduction(),
        form.unmetCriteria(),
        form.questions(errors),
        form.kind() == CommissionForm.Kind.APPOINT
            ? form.review().step().owner().displayText()
            : "",
        CommandOptionFields.of(
            form.data(), errors.stream().anyMatch(FieldError::overridable), view.tag(), errors),
        ErrorSummary.of(errors));
  }
}
