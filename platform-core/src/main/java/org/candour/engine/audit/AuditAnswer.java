package org.candour.engine.audit;

import java.math.BigDecimal;
import java.util.Optional;
import org.candour.domain.criteria.NumberInput;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.AuditQuestion;

/**
 * The answer to one question of an audit. A part that is not given is empty.
 *
 * @param answer the text, the grade or the number, or {@link #NO_INFORMATION}
 * @param evidence the grounds for a grade
 * @param improvement what the organisation will improve, in a self-assessment
 */
public record AuditAnswer(String answer, String evidence, String improvement) {
  /** The explicit statement that an agency holds nothing on a question. */
  public static final String NO_INFORMATION = "No information available";

  public static final AuditAnswer BLANK = new AuditAnswer("", "", "");

  /** What is shown in place of an answer that has been erased. */
  static final AuditAnswer ERASED = new AuditAnswer(new Value.Erased().displayText(), "", "");

  public AuditAnswer {
    answer =
        answer.equalsIgnoreCase(NO_INFORMATION) || answer.equalsIgnoreCase(NO_INFORMATION + ".")
            ? NO_INFORMATION
            : answer;
  }

  public boolean hasNoInformation() {
    return answer.equals(NO_INFORMATION);
  }

  /** Returns the answer as a number, if it is one. */
  public Optional<BigDecimal> number() {
    return NumberInput.parse(answer);
  }

  /** Returns a copy whose number, if the question asks for one, is without its unit. */
  public AuditAnswer withoutUnit(AuditQuestion question) {
    String number = NumberInput.withoutUnit(answer, question.text());
    return question.kind() == AuditQuestion.Kind.NUMERIC && NumberInput.parse(number).isPresent()
        ? new AuditAnswer(number, evidence, improvement)
        : this;
  }

  /** Whether the question asks for a number, and this one is below zero. */
  public boolean isNegative(AuditQuestion question) {
    return question.kind() == AuditQuestion.Kind.NUMERIC
        && withoutUnit(question).number().filter(number -> number.signum() < 0).isPresent();
  }
}
