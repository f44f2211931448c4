package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Reason;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormMerge;
import org.candour.web.common.form.LastEditor;
import org.candour.web.common.form.Question;

/**
 * The form for a case's facts. It is prefilled with the known values, and only changes are
 * recorded.
 */
record FactsForm(CaseView view, Caller caller, FormData formData) {
  private List<Field> fields() {
    return List.copyOf(view.framework().facts().values());
  }

  private Map<String, Value> known() {
    return view.assessment().facts().values();
  }

  private FormMerge revision() {
    return new FormMerge(FormAnswers.FACT, fields(), known(), formData);
  }

  FactsPage page(List<FieldError> errors) {
    FormMerge revision = revision();
    FormData shown = revision.forRedisplay();
    List<Question> questions =
        fields().stream()
            .map(
                f ->
                    Question.of(
                        FormAnswers.FACT + f.id(), f, Optional.empty(), true, shown, errors))
            .toList();
    String address = CaseHeader.url(caller, view.reference());
    return new FactsPage(
        view.reference(),
        CaseHeader.name(view),
        address + "/facts",
        address,
        questions,
        revision.shown(),
        dateWarnings().asked(),
        CommandOptionFields.of(formData, false, "", errors),
        ErrorSummary.of(errors));
  }

  /** Returns an error for each fact that another user changed while this form was open. */
  List<FieldError> concurrentEdits() {
    return revision().conflicts(field -> new LastEditor(view).on(field.id()));
  }

  List<FieldError> errors() {
    FormMerge revision = revision();
    List<FieldError> errors = new ArrayList<>(concurrentEdits());
    errors.addAll(FormAnswers.read(FormAnswers.FACT, revision.editedFields(), formData).errors());
    errors.addAll(revision.clearedFieldErrors());
    errors.addAll(dateWarnings().errors());
    if (errors.isEmpty() && changed().isEmpty()) {
      errors.add(FieldError.input("", "Change at least one of the answers, or cancel"));
    }
    errors.addAll(CommandOptionFields.validate(formData));
    return errors;
  }

  private DateWarnings dateWarnings() {
    Map<String, Value> all = new HashMap<>(known());
    all.putAll(changed());
    return new DateWarnings(
        FormAnswers.FACT, view.framework(), new Facts(all), changed().keySet(), formData);
  }

  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        view.framework().facts().containsKey(field)
            ? FormAnswers.FACT + field
            : field.equals("happened") ? "basis" : "");
  }

  Map<String, Value> changed() {
    return revision().changes();
  }
}
