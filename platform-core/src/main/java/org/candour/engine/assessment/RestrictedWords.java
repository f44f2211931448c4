package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Markup;
import org.candour.engine.matching.ApparentText;
import org.candour.engine.matching.WordIndex;
import org.candour.engine.matching.WordIndex.Span;

/**
 * Restricted sentences, normalised. They are found with the {@link WordIndex} that finds names, so
 * whatever their case, spacing and punctuation. A paraphrase is not found.
 */
public record RestrictedWords(Set<String> sentences) {
  public static final RestrictedWords NONE = new RestrictedWords(Set.of());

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

  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+|\\R");
  private static final String BETWEEN_SENTENCES = ".!? \r\n";
  private static final List<String> OPENINGS = List.of("“", "‘", "\"", MARKER, Value.Erased.MARKER);
  private static final List<String> CLOSINGS = List.of("”", "\"", MARKER, Value.Erased.MARKER);
  private static final String MARKER_WORDS = normalise(MARKER + Value.Erased.MARKER);

  public RestrictedWords {
    sentences = Set.copyOf(sentences);
  }

  /**
   * Splits a text into its sentences.
   *
   * @param open texts whose sentences anyone may repeat
   */
  public static RestrictedWords of(String text, List<WordIndex> open) {
    return new RestrictedWords(
        SENTENCE_END
            .splitAsStream(text)
            .map(RestrictedWords::normalise)
            .filter(sentence -> !MARKER_WORDS.contains(sentence))
            .filter(
                sentence ->
                    open.stream().allMatch(index -> index.findPhrase(words(sentence)).isEmpty()))
            .collect(Collectors.toSet()));
  }

  static RestrictedWords union(Stream<RestrictedWords> all) {
    return new RestrictedWords(
        all.flatMap(words -> words.sentences.stream()).collect(Collectors.toSet()));
  }

  public RestrictedWords only(Predicate<String> wanted) {
    return new RestrictedWords(sentences.stream().filter(wanted).collect(Collectors.toSet()));
  }

  /** Returns those that are long enough to be sought in text that is not about their case. */
  public RestrictedWords distinctive() {
    return only(sentence -> words(sentence).size() > FEWEST_WORDS);
  }

  /** Returns where the sentences are in the stored form of a text, in order. */
  public List<Span> in(ApparentText apparent, WordIndex index) {
    if (sentences.isEmpty()) {
      return List.of();
    }
    BitSet found = new BitSet();
    List<Span> doubtful = new ArrayList<>();
    for (String sentence : sentences) {
      List<String> phrase = words(sentence);
      for (Span span : index.findPhrase(phrase)) {
        if (phrase.size() < FEWEST_WORDS) {
          doubtful.add(span);
        } else {
          found.set(span.start(), span.end());
        }
      }
    }
    // A short sentence is found only once its neighbour has been, so look in both directions.
    doubtful.sort(Comparator.comparingInt(Span::start));
    for (int pass = 0; pass < 2; pass++) {
      for (Span span : doubtful) {
        if (isAtEdge(span, apparent.text(), found)) {
          found.set(span.start(), span.end());
        }
      }
      Collections.reverse(doubtful);
    }
    return runs(found).stream()
        .map(span -> new Span(apparent.origin(span.start()), apparent.origin(span.end())))
        .toList();
  }

  private static boolean isAtEdge(Span span, String text, BitSet found) {
    int before = skipGap(text, span.start() - 1, -1);
    int after = skipGap(text, span.end(), 1);
    boolean follows =
        (before >= 0 && found.get(before))
            || OPENINGS.stream()
                .anyMatch(mark -> text.startsWith(mark, before + 1 - mark.length()));
    boolean endsSentence =
        after == text.length()
            || text.charAt(span.end()) != ' '
            || !Character.isLowerCase(text.charAt(after));
    return (follows && endsSentence)
        || found.get(after)
        || CLOSINGS.stream().anyMatch(mark -> text.startsWith(mark, after));
  }

  private static int skipGap(String text, int from, int step) {
    int position = from;
    while (position >= 0
        && position < text.length()
        && BETWEEN_SENTENCES.indexOf(text.charAt(position)) >= 0) {
      position += step;
    }
    return position;
  }

  /** Returns the text with the {@link #MARKER} in place of each restricted passage. */
  public String withholdFrom(String text) {
    return replaceIn(text, passage -> Markup.mask(passage, MARKER));
  }

  /** Returns the text with one label after each restricted passage. */
  public String labelIn(String text) {
    String label = RestrictedContent.LABEL;
    return replaceIn(text, passage -> passage + label).replace(label + label, label);
  }

  public String replaceIn(String text, UnaryOperator<String> replacement) {
    if (sentences.isEmpty()) {
      return text;
    }
    ApparentText apparent = new ApparentText(text);
    return replace(text, in(apparent, new WordIndex(apparent.text())), replacement);
  }

  /** Replaces parts of a text. Consecutive sentences count as one passage. */
  static String replace(String text, List<Span> spans, UnaryOperator<String> replacement) {
    BitSet covered = new BitSet();
    spans.forEach(span -> covered.set(span.start(), span.end()));
    for (Span span : spans) {
      int next = skipGap(text, span.end(), 1);
      if (covered.get(next)) {
        covered.set(span.end(), next);
      }
    }
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Span passage : runs(covered)) {
      result
          .append(text, from, passage.start())
          .append(replacement.apply(text.substring(passage.start(), passage.end())));
      from = passage.end();
    }
    return result.append(text, from, text.length()).toString();
  }

  private static List<Span> runs(BitSet covered) {
    List<Span> runs = new ArrayList<>();
    int start = covered.nextSetBit(0);
    while (start >= 0) {
      int end = covered.nextClearBit(start);
      runs.add(new Span(start, end));
      start = covered.nextSetBit(end);
    }
    return runs;
  }

  private static String normalise(String text) {
    return new WordIndex(new ApparentText(text).text()).normalised();
  }

  private static List<String> words(String sentence) {
    return List.of(sentence.split(" "));
  }
}
