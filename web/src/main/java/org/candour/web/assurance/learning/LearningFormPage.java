package org.candour.web.assurance.learning;

import java.util.List;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.Field;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of a {@link LearningForm}.
 *
 * @param earlier the earlier learning beside it, if it shows any
 */
public record LearningFormPage(
    CaseHeader head,
    String heading,
    List<String> notes,
    String action,
    Target target,
    String back,
    List<Control> controls,
    List<EarlierPanel> earlier,
    String button,
    boolean canSearchAgain,
    CommandOptionFields options,
    ErrorSummary errors) {
  /** Which form it is, and what it edits. The item is empty for a new one. */
  public record Target(String form, String review, String item) {}

  /** Either one question or one group of checkboxes. */
  public record Control(List<Question> question, List<CheckboxGroup> boxes) {
    static Control of(Field field, FormData form, List<FieldError> errors) {
      return new Control(List.of(LearningForm.question(field, form, errors)), List.of());
    }

    static Control of(CheckboxGroup group) {
      return new Control(List.of(), List.of(group));
    }

    String name() {
      return question.isEmpty() ? boxes.get(0).name() : question.get(0).name();
    }
  }

  static LearningFormPage of(
      CaseLearning learning,
      LearningForm form,
      Target target,
      FormData data,
      List<FieldError> errors) {
    CaseView view = learning.caseView();
    List<EarlierPanel> earlier =
        form
            .earlier(data)
            .map(found -> EarlierPanel.of(found, view.caller(), learning.themes()))
            .stream()
            .toList();
    return new LearningFormPage(
        CaseHeader.of(view, "/learning"),
        form.heading(),
        form.notes(),
        LearningUrls.form(
            view.caller(), view.reference(), target.review(), target.form(), target.item()),
        target,
        LearningUrls.tab(view.caller(), view.reference()),
        form.controls(data, errors),
        earlier,
        form.button(data),
        !earlier.isEmpty(),
        CommandOptionFields.of(data, errors.stream().anyMatch(FieldError::overridable), "", errors),
        ErrorSummary.of(errors));
  }
}
