package org.candour.domain.criteria;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An NHS number as it was typed. One that looks wrong is kept, because it may be all that is known.
 */
public record NhsNumber(String text) {
  private static final int DIGITS = 10;
  private static final int MODULUS = 11;

  /** Returns the number in one subject's facts. */
  public static Optional<NhsNumber> in(Facts facts) {
    return facts
        .valuesOf(Meaning.SUBJECT_NHS_NUMBER)
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(value -> value.displayText().strip())
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(NhsNumber::new);
  }

  /** Returns a warning for each subject's number that cannot be right. */
  public static List<String> warnings(Facts facts) {
    return facts.bySubject().values().stream()
        .flatMap(own -> in(own).stream())
        .filter(number -> !number.isValid())
        .map(NhsNumber::warning)
        .distinct()
        .toList();
  }

  /** Whether it has ten digits, of which the last is the check digit of the others. */
  public boolean isValid() {
    if (!hasTenDigits()) {
      return false;
    }
    String digits = digits();
    int sum = IntStream.range(0, DIGITS).map(at -> (digits.charAt(at) - '0') * (DIGITS - at)).sum();
    return sum % MODULUS == 0;
  }

  private String digits() {
    return text.replaceAll("[\\h\\p{Pd}]", "");
  }

  private boolean hasTenDigits() {
    return digits().matches("[0-9]{10}");
  }

  private String warning() {
    return "The NHS number “"
        + text
        + "” may be mistyped, because "
        + (hasTenDigits() ? "its check digit is wrong." : "an NHS number has 10 digits.")
        + " Check it, because agencies will search for it.";
  }
}
