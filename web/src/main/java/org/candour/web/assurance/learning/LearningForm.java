package org.candour.web.assurance.learning;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.common.command.LearningCommand;
import org.candour.domain.form.Field;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/** A form of a case's Learning tab. Each field is named as the engine names it in a refusal. */
interface LearningForm {

  String heading();

  List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors);

  /** Returns the command of a valid form. */
  LearningCommand command(FormData form);

  default List<String> notes() {
    return List.of();
  }

  /** Returns the answers that it first shows. */
  default FormData initial() {
    return FormData.empty();
  }

  /** Checks what is needed to build the command. The engine checks the rest. */
  default List<FieldError> validate(FormData form) {
    return List.of();
  }

  /** Returns the earlier learning to show beside the form. */
  default Optional<EarlierLearning> earlier(FormData form) {
    return Optional.empty();
  }

  /** Returns the form to show next, if these answers are not yet to be saved. */
  default Optional<FormData> nextStage(FormData form) {
    return Optional.empty();
  }

  default String button(FormData form) {
    return "Save";
  }

  default FlashMessage done() {
    return FlashMessage.RECORDED;
  }

  static FormData selected(String name, List<String> values) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    fields.addAll(name, values);
    return new FormData(fields);
  }

  static Question question(Field field, FormData form, List<FieldError> errors) {
    return Question.of(field.id(), field, Optional.empty(), false, form, errors).asRequired();
  }

  static List<FieldError> requireDate(String name, String label, FormData form) {
    DateInput date = DateInput.read(name, form);
    return date.when().isPresent()
        ? List.of()
        : List.of(
            FieldError.input(
                name,
                date.errors()
                    .map(error -> "The " + label + " " + error)
                    .orElse("Enter the " + label)));
  }
}
