package org.candour.domain.criteria;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads numbers as people type and paste them, where they have only one meaning. */
public final class NumberInput {
  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\p{Cf}]+");
  private static final Pattern NUMBER =
      Pattern.compile(
          "-?([0-9]{1,19}|[1-9][0-9]{0,2}((,[0-9]{3}){1,5}|( [0-9]{3}){1,5}))(\\.[0-9]{1,2})?");
  private static final Pattern PER_CENT = Pattern.compile("(?i) ?([%％]|per ?cent)$");
  private static final Pattern POUNDS = Pattern.compile("(?i)^(£|GBP) ?| ?(GBP|pounds)$");
  private static final Pattern ASKS_PER_CENT =
      Pattern.compile("(?i)%|\\b(per ?cent|proportion|share\\b|rate\\b)");
  private static final Pattern ASKS_POUNDS =
      Pattern.compile("(?i)£|\\b(pounds|cost|spen[dt]|budget|how much)");

  private NumberInput() {}

  /**
   * Parses a number whose thousands may be separated by commas or spaces. A decimal comma or a
   * third decimal place gives empty, because guessing could be wrong by a factor of a thousand.
   */
  public static Optional<BigDecimal> parse(String text) {
    return Optional.of(tidy(text))
        .filter(NUMBER.asMatchPredicate())
        .map(number -> new BigDecimal(number.replaceAll("[, ]", "")));
  }

  /** Removes a unit only if the question asks for it: "85%" does not answer "How many?". */
  public static String withoutUnit(String text, String question) {
    String number = tidy(text);
    if (PER_CENT.matcher(number).find()) {
      return ASKS_PER_CENT.matcher(question).find()
          ? PER_CENT.matcher(number).replaceFirst("")
          : number;
    }
    return ASKS_POUNDS.matcher(question).find() ? POUNDS.matcher(number).replaceFirst("") : number;
  }

  private static String tidy(String text) {
    return SPACES.matcher(text).replaceAll(" ").replace('−', '-').strip();
  }
}
