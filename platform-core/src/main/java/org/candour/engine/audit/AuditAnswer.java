package org.candour.engine.audit;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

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

  private static final Pattern NUMBER =
      Pattern.compile("-?([0-9]{1,12}|[1-9][0-9]{0,2}(,[0-9]{3}){1,3})(\\.[0-9]{1,2})?");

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
    return NUMBER.matcher(answer).matches()
        ? Optional.of(new BigDecimal(answer.replace(",", "")))
        : Optional.empty();
  }
}
