package org.candour.application.common.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.WordlistLoader;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.snowball.SnowballFilter;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;

/**
 * Splits English text into stemmed words, leaving out the commonest.
 *
 * <p>A query is split like any other text, so no character in it has a special meaning.
 */
public final class EnglishWords {
  private static final CharArraySet COMMONEST = commonest();

  public static final Analyzer ANALYZER = new EnglishAnalyzer(COMMONEST);

  private static final Analyzer KEEPING_ALL = new EnglishAnalyzer(CharArraySet.EMPTY_SET);

  private EnglishWords() {}

  /** A word's stem, and where the word is in its text. */
  public record Word(String stem, int start, int end) {}

  /** Returns the words of a text, in order. */
  public static List<Word> in(String text) {
    return split(text, ANALYZER);
  }

  static List<Word> split(String text, Analyzer analyzer) {
    List<Word> words = new ArrayList<>();
    try (TokenStream tokens = analyzer.tokenStream("", text)) {
      CharTermAttribute stem = tokens.addAttribute(CharTermAttribute.class);
      OffsetAttribute at = tokens.addAttribute(OffsetAttribute.class);
      tokens.reset();
      while (tokens.incrementToken()) {
        words.add(new Word(stem.toString(), at.startOffset(), at.endOffset()));
      }
      tokens.end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return words;
  }

  /** Returns the distinct stems of a text, in order. */
  public static List<String> stems(String text) {
    return in(text).stream().map(Word::stem).distinct().toList();
  }

  /** Returns a text in its own words. */
  public static Wording wording(String text) {
    List<Word> words = in(text);
    List<Word> all = split(text, KEEPING_ALL);
    return Wording.of(
        all.stream().map(Word::stem).toList(), position -> words.contains(all.get(position)));
  }

  /** Returns the stems of the words that are left out. */
  static Set<String> commonestStems() {
    return COMMONEST.stream()
        .flatMap(word -> split(String.valueOf((char[]) word), KEEPING_ALL).stream())
        .map(Word::stem)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Snowball's stop words include "should" and "were", which nearly every finding has. */
  private static CharArraySet commonest() {
    try (InputStream words = SnowballFilter.class.getResourceAsStream("english_stop.txt")) {
      return WordlistLoader.getSnowballWordSet(
          Objects.requireNonNull(words), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
