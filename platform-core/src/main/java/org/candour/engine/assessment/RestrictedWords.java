package org.candour.engine.assessment;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;

/**
 * Finds the sentences of restricted answers in other text, whatever their case and spacing. It does
 * not find a paraphrase.
 */
public final class RestrictedWords {
  /** What is shown in place of restricted words. */
  public static final String MARKER = "[Withheld: restricted by the agency]";

  /** What to do about text that is refused for quoting them. */
  public static final String REMEDY =
      "Remove the quotation, or ask the agency to lift the restriction.";

  /**
   * A shorter sentence occurs by coincidence, so it counts only at the edge of a quotation or
   * beside a longer one.
   */
  private static final int FEWEST_WORDS = 3;

  /** Beyond this, a sentence is matched with single spaces, which bounds the depth of a pattern. */
  private static final int MOST_WORDS = 100;

  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+|\\R");
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern REPEATED_MARKER =
      Pattern.compile(Pattern.quote(MARKER) + "(?:[.!?\\s]*+" + Pattern.quote(MARKER) + ")++");

  private static final String OPENING = "(?<=“|" + Pattern.quote(MARKER) + "[.!?\\s]{1,4})";
  private static final String CLOSING = "(?=[.!?]?”|[.!?\\s]+" + Pattern.quote(MARKER) + ")";

  private final List<Pattern> sentences;

  /**
   * Prepares the search.
   *
   * @param open the answers that are not restricted, whose sentences anyone may repeat
   */
  RestrictedWords(List<Value> restricted, List<Value> open) {
    List<String> shared = sentences(open).map(sentence -> " " + sentence + " ").toList();
    sentences =
        sentences(restricted)
            .distinct()
            .filter(sentence -> !MARKER.toLowerCase(Locale.ROOT).contains(sentence))
            .filter(sentence -> shared.stream().noneMatch(it -> it.contains(" " + sentence + " ")))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(RestrictedWords::pattern)
            .toList();
  }

  public boolean areIn(String text) {
    return sentences.stream().anyMatch(sentence -> sentence.matcher(text).find());
  }

  /** Returns the text with the {@link #MARKER} in place of each restricted passage. */
  public String withholdFrom(String text) {
    String rest = text;
    // A short sentence is found only once its neighbour has been.
    for (int pass = 0; pass < sentences.size() && areIn(rest); pass++) {
      for (Pattern sentence : sentences) {
        rest = sentence.matcher(rest).replaceAll(MARKER);
      }
    }
    return rest.equals(text) ? text : REPEATED_MARKER.matcher(rest).replaceAll(MARKER);
  }

  private static Stream<String> sentences(List<Value> answers) {
    return answers.stream()
        .flatMap(RestrictedWords::texts)
        .flatMap(SENTENCE_END::splitAsStream)
        .map(sentence -> SPACE.matcher(sentence.strip()).replaceAll(" "))
        .map(sentence -> sentence.replaceFirst("[.!?]$", "").toLowerCase(Locale.ROOT))
        .filter(sentence -> !sentence.isBlank());
  }

  private static Stream<String> texts(Value answer) {
    if (answer.open() instanceof Value.Rows table) {
      return table.rows().stream()
          .flatMap(row -> row.values().stream())
          .flatMap(RestrictedWords::texts);
    }
    return answer.open() instanceof Value.Text text ? Stream.of(text.text()) : Stream.empty();
  }

  private static Pattern pattern(String sentence) {
    String[] words = SPACE.split(sentence, MOST_WORDS);
    String spaced = Arrays.stream(words).map(Pattern::quote).collect(Collectors.joining("\\s+"));
    return Pattern.compile(
        words.length < FEWEST_WORDS
            ? OPENING + spaced + "(?=[.!?”\\n]|$)|(?<!\\p{L})" + spaced + CLOSING
            : "(?<!\\p{L})" + spaced + "(?!\\p{L})",
        Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
  }
}
