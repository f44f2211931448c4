package org.candour.web.reviews.contacts;

import static org.candour.web.common.form.QuestionControls.optional;
import static org.candour.web.common.form.QuestionControls.required;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.contacts.ContactFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/** The engine's questions about a person's contact details. Only a name must be answered. */
record ContactQuestions(List<Field> fields) {
  static final ContactQuestions OF_NEW_PRACTITIONER =
      new ContactQuestions(
          ContactFields.OF_PRACTITIONER.stream()
              .filter(field -> !field.id().equals(ContactFields.LEFT_OUT))
              .toList());

  List<Control<Value>> controls() {
    return fields.stream()
        .map(field -> isRequired(field) ? required(field) : optional(field))
        .toList();
  }

  Map<String, Value> answers(FormData data) {
    return new HashMap<>(FormAnswers.read("", fields, data).values());
  }

  List<Question> toView(FormData data, List<FieldError> errors) {
    List<Question> questions = new ArrayList<>();
    for (Field field : fields) {
      Question question = Question.of(field.id(), field, Optional.empty(), false, data, errors);
      questions.add(isRequired(field) ? question.asRequired() : question);
    }
    return questions;
  }

  private static boolean isRequired(Field field) {
    return field.id().equals(ContactFields.NAME);
  }
}
