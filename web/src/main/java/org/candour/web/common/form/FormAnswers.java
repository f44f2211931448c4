package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;

/** A form's parsed answers to a list of fields, with any errors, in framework order. */
public record FormAnswers(Map<String, Value> values, List<FieldError> errors) {
  /** The name prefix of fields that hold case facts. */
  public static final String FACT = "fact-";

  /** The name prefix of fields that hold answers to a step's questions. */
  public static final String ANSWER = "answer-";

  /** Parses the given fields, whose form names start with the given prefix. */
  public static FormAnswers read(String prefix, List<Field> fields, FormData formData) {
    Map<String, Value> values = new LinkedHashMap<>();
    List<FieldError> errors = new ArrayList<>();
    for (Field field : fields) {
      String name = prefix + field.id();
      ParsedField parsed = ParsedField.of(name, field, formData);
      parsed.value().ifPresent(v -> values.put(field.id(), v));
      parsed.error().ifPresent(w -> errors.add(FieldError.input(name, w)));
      parsed.value().flatMap(field::validate).ifPresent(put(errors, name));
    }
    return new FormAnswers(values, errors);
  }

  /** Parses the answers to the given questions and validates them against their rules. */
  public static FormAnswers of(List<PathwayQuestion> questions, FormData formData) {
    FormAnswers read =
        read(ANSWER, questions.stream().map(PathwayQuestion::field).toList(), formData);
    List<FieldError> errors = new ArrayList<>(read.errors());
    for (PathwayQuestion question : questions) {
      String name = ANSWER + question.field().id();
      if (FieldError.messageFor(name, errors).isEmpty()) {
        question.validate(read.values()).ifPresent(put(errors, name));
      }
    }
    return new FormAnswers(read.values(), errors);
  }

  /** As {@link #of}, but accepts an answer whose rule only warns, which the engine then flags. */
  public static FormAnswers allowingWarnings(List<PathwayQuestion> questions, FormData formData) {
    FormAnswers strict = of(questions, formData);
    Set<String> warned =
        questions.stream()
            .filter(question -> question.warning(strict.values()).isPresent())
            .map(question -> ANSWER + question.field().id())
            .collect(Collectors.toSet());
    return new FormAnswers(
        strict.values(),
        strict.errors().stream().filter(error -> !warned.contains(error.control())).toList());
  }

  /**
   * As {@link #of}, for a form that can ask why the procedure was not followed. An answer that
   * breaks a rule is accepted with a reason, unless the rule always refuses.
   */
  public static FormAnswers allowingDepartures(List<PathwayQuestion> questions, FormData formData) {
    FormAnswers strict = of(questions, formData);
    Set<String> departures =
        questions.stream()
            .filter(question -> question.isDeparture(strict.values()))
            .map(question -> ANSWER + question.field().id())
            .collect(Collectors.toSet());
    List<FieldError> errors = new ArrayList<>();
    for (FieldError error : strict.errors()) {
      if (!departures.contains(error.control())) {
        errors.add(error);
      } else if (!CommandOptionFields.hasReason(formData)) {
        errors.add(error.askingForReason());
      }
    }
    return new FormAnswers(strict.values(), errors);
  }

  private static Consumer<org.candour.domain.rule.Reason> put(
      List<FieldError> errors, String name) {
    return reason -> errors.add(FieldError.of(reason, name));
  }
}
