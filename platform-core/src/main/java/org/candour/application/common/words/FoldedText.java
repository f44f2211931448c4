package org.candour.application.common.words;

import java.util.BitSet;
import org.candour.domain.criteria.SearchNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * The letters and digits of a text as {@link SearchNormaliser} gives them, with nothing between the
 * words. It takes one pass, because a chronology may have millions of characters.
 */
final class FoldedText {
  private static final int ASCII = 128;

  /** The ASCII marks that may be inside a word, as in "O'Brien" and "J.R.". */
  private static final String INSIDE_WORD = "'`.";

  /** Filled as characters are met. A race only works one out twice. */
  private static final @Nullable String[] FOLDED = new String[Character.MAX_VALUE + 1];

  private final StringBuilder letters = new StringBuilder();
  private final BitSet edges = new BitSet();
  private final BitSet breaks = new BitSet();

  FoldedText(String text) {
    edges.set(0);
    for (int at = 0; at < text.length(); ) {
      int character = text.codePointAt(at);
      at += Character.charCount(character);
      String plain = fold(character);
      if (character >= ASCII) {
        // It may be a letter, a dash or a garbled quotation mark, so a word may begin either side.
        edges.set(letters.length(), letters.length() + plain.length() + 1);
      } else if (plain.isEmpty()) {
        edges.set(letters.length());
        if (INSIDE_WORD.indexOf(character) < 0) {
          breaks.set(letters.length());
        }
      }
      letters.append(plain);
    }
    edges.set(letters.length());
    breaks.set(letters.length());
  }

  /** Returns what a character is searched by, which is nothing unless it is a letter or digit. */
  static String fold(int character) {
    if (character >= FOLDED.length) {
      return normalise(character);
    }
    String known = FOLDED[character];
    if (known == null) {
      known = normalise(character);
      FOLDED[character] = known;
    }
    return known;
  }

  /** The small form of a Greek sigma depends on its place in a word. */
  private static String normalise(int character) {
    return SearchNormaliser.of(Character.toString(character)).replace(" ", "").replace('ς', 'σ');
  }

  CharSequence letters() {
    return letters;
  }

  /** Returns the first position, from this one on, at which a word may begin or end. */
  int nextEdge(int from) {
    return edges.nextSetBit(from);
  }

  boolean isEdge(int at) {
    return edges.get(at);
  }

  /** Whether no word can run on across this position. */
  boolean isBreak(int at) {
    return breaks.get(at);
  }
}
