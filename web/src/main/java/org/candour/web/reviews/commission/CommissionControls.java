package org.candour.web.reviews.commission;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.QuestionControls;

/** The controls of the reviewer panel, which are named like the policy's questions beside them. */
final class CommissionControls {
  private CommissionControls() {}

  static Control<Value> optional(Field question) {
    return QuestionControls.answer(FormAnswers.ANSWER + question.id(), question)
        .check(
            value -> !(value instanceof Value.Partly || value instanceof Value.NotKnown),
            "“" + question.label() + "” must be complete");
  }

  static Control<Value> required(Field question) {
    return optional(question).required("“" + question.label() + "” needs an answer");
  }

  static Control<Value> requiredIf(boolean condition, Field question) {
    return condition ? required(question) : optional(question);
  }

  /** A required amount of money, in pence. */
  static Control<Long> amount(String label) {
    return required(QuestionControls.question("amount", label, FieldKind.MONEY))
        .map(value -> ((Value.Money) value).pence());
  }

  /** Reads answers to the policy's questions. The engine applies their rules. */
  static FormAnswers policyAnswers(List<PathwayQuestion> questions, FormData data) {
    return FormAnswers.read(
        FormAnswers.ANSWER, questions.stream().map(PathwayQuestion::field).toList(), data);
  }

  static Function<List<Reason>, List<FieldError>> atAnswers(Control<?>... controls) {
    return atAnswers(List.of(controls), List.of());
  }

  /** Places each refusal at the control or question that it names. */
  static Function<List<Reason>, List<FieldError>> atAnswers(
      List<Control<?>> controls, List<PathwayQuestion> questions) {
    Set<String> names = new HashSet<>();
    controls.forEach(control -> names.add(control.name()));
    questions.forEach(question -> names.add(FormAnswers.ANSWER + question.field().id()));
    return reasons -> reasons.stream().map(reason -> atAnswer(reason, names)).toList();
  }

  private static FieldError atAnswer(Reason reason, Set<String> names) {
    String name = FormAnswers.ANSWER + reason.field().orElse("");
    return FieldError.of(reason, names.contains(name) ? name : "");
  }
}
