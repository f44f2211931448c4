package org.candour.web.common.form;

import java.util.List;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.web.common.ReasonView;

/**
 * One line of an error summary.
 *
 * @param control the form field name; empty if the error concerns no field
 * @param overridable whether the user can override it by giving a reason
 * @param ruleText the text of its rule; empty if it is not based on a rule
 */
public record FieldError(String control, ReasonView reason, boolean overridable, String ruleText) {
  /** Creates an error for invalid input. */
  public static FieldError input(String control, String message) {
    return new FieldError(control, new ReasonView(message, "", "", "", ""), false, "");
  }

  /** Creates an error on a control from an engine refusal reason. */
  public static FieldError of(Reason reason, String control) {
    return new FieldError(
        control,
        ReasonView.of(reason),
        ReasonView.isOverridable(reason),
        reason.rule().map(Rule::text).orElse(""));
  }

  /**
   * Places a refusal at the question that it names, if the form asks it.
   *
   * @param prefix what precedes a question's id in the name of its control
   */
  public static FieldError atQuestion(Reason reason, String prefix, List<Field> asked) {
    String id = reason.field().orElse("");
    return of(reason, asked.stream().anyMatch(field -> field.id().equals(id)) ? prefix + id : "");
  }

  /**
   * Places a refusal at the answer that it names, if that is asked, or else at the given control.
   */
  public static FieldError atAnswer(Reason reason, List<PathwayQuestion> asked, String otherwise) {
    String id = reason.field().orElse("");
    boolean isAsked = asked.stream().anyMatch(question -> question.field().id().equals(id));
    return of(reason, isAsked ? FormAnswers.ANSWER + id : otherwise);
  }

  /** Returns a copy that the user can override by giving a reason. */
  FieldError askingForReason() {
    return new FieldError(
        control,
        reason.withRemedy("Change your answer, or give a reason for not following the procedure."),
        true,
        ruleText);
  }

  /** Returns the error message for a control, or empty if it has none. */
  public static String messageFor(String control, List<FieldError> all) {
    return all.stream()
        .filter(w -> w.control().equals(control))
        .findFirst()
        .map(w -> w.message(all))
        .orElse("");
  }

  /** Returns the message, omitting the rule's text if the rule concerns several fields. */
  String message(List<FieldError> all) {
    String rule = reason.rule();
    boolean several =
        !rule.isEmpty() && all.stream().filter(w -> w.reason().rule().equals(rule)).count() > 1;
    String rest = several ? reason.message().replace(ruleText, "").strip() : "";
    return rest.isEmpty() ? reason.message() : rest;
  }
}
