package org.candour.web.cases.ending;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.rule.Reason;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The submitted form that marks a case as opened by mistake and names any case that it duplicates.
 */
record SetAsideForm(CaseView view, FormData formData) {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";
  private static final String WHY = "why";
  private static final int MAX_REFERENCE_LENGTH = 200;

  SetAsidePage page(List<FieldError> errors) {
    String back = CaseHeader.url(view.caller(), view.reference());
    return new SetAsidePage(
        CaseHeader.name(view),
        back + "/set-aside",
        back,
        formData.text(INSTEAD),
        formData.text(REASON),
        lines(),
        formData.carried(),
        CommandOptionFields.of(
            formData, errors.stream().anyMatch(FieldError::overridable), view.tag(), errors),
        ErrorSummary.of(errors));
  }

  private List<AnswerLine> lines() {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Case to close", CaseHeader.name(view)));
    lines.add(new AnswerLine("Case to keep", instead().orElse("None")));
    lines.add(new AnswerLine("Why it was opened by mistake", formData.text(REASON)));
    if (!formData.text(WHY).isEmpty()) {
      lines.add(new AnswerLine("Reason for not following the procedure", formData.text(WHY)));
    }
    return lines;
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (formData.text(INSTEAD).length() > MAX_REFERENCE_LENGTH) {
      errors.add(FieldError.input(INSTEAD, "The reference must be 200 characters or fewer"));
    }
    if (formData.text(REASON).isEmpty()) {
      errors.add(FieldError.input(REASON, "Enter why the case was opened by mistake"));
    }
    errors.addAll(CommandOptionFields.checkLength(REASON, formData));
    errors.addAll(CommandOptionFields.checkLength(WHY, formData));
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(reason, field.equals(INSTEAD) || field.equals(REASON) ? field : "");
  }

  private Optional<String> instead() {
    return Optional.of(formData.text(INSTEAD)).filter(reference -> !reference.isEmpty());
  }

  ReviewCommand.SetAside command() {
    return new ReviewCommand.SetAside(instead(), formData.text(REASON));
  }
}
