package org.candour.web.cases.family;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.family.FamilyFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/** Builds the form controls for details of a family member. */
public final class FamilyQuestions {
  private FamilyQuestions() {}

  /** Returns the questions by detail id. Radios offer "Not known", so that they can be cleared. */
  public static Map<String, Question> of(
      String prefix, List<Field> fields, FormData form, List<FieldError> errors) {
    Map<String, Question> questions = new LinkedHashMap<>();
    for (Field field : fields) {
      boolean radios =
          field.kind() == FieldKind.YES_NO
              || field.id().equals(FamilyFields.SEX)
              || field.id().equals(FamilyFields.STATUS);
      questions.put(
          field.id(),
          Question.of(prefix + field.id(), field, Optional.empty(), radios, form, errors));
    }
    return questions;
  }

  /** Returns the answers without those given as "Not known". */
  public static Map<String, Value> known(Map<String, Value> answers) {
    Map<String, Value> known = new LinkedHashMap<>(answers);
    known.values().removeIf(Value.NotKnown.class::isInstance);
    return known;
  }
}
