package org.candour.application.common.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
  public static final Analyzer ANALYZER = analyzer();

  private static final Analyzer KEEPING_ALL = new EnglishAnalyzer(CharArraySet.EMPTY_SET);

  private EnglishWords() {}

  /** A word's stem, and where the word is in its text. */
  public record Word(String stem, int start, int end) {}

  /** Returns the words of a text, in order. */
  public static List<Word> in(String text) {
    return split(text, ANALYZER);
  }

  private static List<Word> split(String text, Analyzer analyzer) {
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

  /** Pairs each word with the next, however common. That tells "sign in" from "sign off". */
  static List<String> pairs(String text) {
    List<Word> words = in(text);
    List<Word> all = split(text, KEEPING_ALL);
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i + 1 < all.size(); i++) {
      if (words.contains(all.get(i))) {
        pairs.add(all.get(i).stem() + " " + all.get(i + 1).stem());
      }
    }
    return pairs;
  }

  /** Snowball's stop words include "should" and "were", which nearly every finding has. */
  private static Analyzer analyzer() {
    try (InputStream words = SnowballFilter.class.getResourceAsStream("english_stop.txt")) {
      return new EnglishAnalyzer(
          WordlistLoader.getSnowballWordSet(Objects.requireNonNull(words), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
