package org.candour.application.common.words;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The keys by which a text is stored in a {@link WordFilter}, and by which it is looked for. A key
 * is the hash of the first few letters from where a word may begin. They run on into the next word,
 * so that "smithjones" finds Smith Jones, and "School Lane" does not find every school.
 *
 * <p>Filters are stored. A change to the keys needs a migration that empties {@code case_words}.
 */
final class WordKeys {
  /** Every length up to this one has a key. */
  private static final int SHORT = 6;

  /** The longest key in a table. A shorter word also has a key that says where it ends. */
  static final int LONG = 8;

  /** The longest key outside tables, which tells "Hospital Road" from "hospital". */
  static final int LONGEST = 12;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private WordKeys() {}

  /** Gives the keys of a text outside any table. */
  static void ofDetail(String text, LongConsumer keys) {
    FoldedText folded = new FoldedText(text);
    CharSequence letters = folded.letters();
    for (int start = 0; start < letters.length(); start = folded.nextEdge(start + 1)) {
      beginnings(letters, start, LONGEST, keys);
      long hash = FNV_OFFSET;
      for (int end = start + 1; end < start + LONG; end++) {
        hash = next(hash, letters.charAt(end - 1));
        if (folded.isEdge(end)) {
          keys.accept(ending(hash));
        }
        if (folded.isBreak(end)) {
          break;
        }
      }
    }
  }

  /** Gives the keys of a row of a table. */
  static void ofRow(String text, LongConsumer keys) {
    FoldedText folded = new FoldedText(text);
    CharSequence letters = folded.letters();
    LongConsumer asTable = key -> keys.accept(inTable(key));
    for (int start = 0; start < letters.length(); start = folded.nextEdge(start + 1)) {
      beginnings(letters, start, LONG, asTable);
    }
  }

  /** Returns keys that a text has if these letters follow the beginning of a word in it. */
  static LongStream ofBeginning(String sought, int longest) {
    LongStream.Builder keys = LongStream.builder();
    beginnings(new FoldedText(sought).letters(), 0, longest, keys);
    return keys.build();
  }

  /** Returns keys that a text outside any table has if it has this whole word. */
  static LongStream ofWord(String word) {
    CharSequence letters = new FoldedText(word).letters();
    LongStream keys = ofBeginning(word, LONGEST);
    if (letters.isEmpty() || letters.length() >= LONG) {
      return keys;
    }
    long hash = letters.chars().asLongStream().reduce(FNV_OFFSET, WordKeys::next);
    return LongStream.concat(keys, LongStream.of(ending(hash)));
  }

  /** Returns the key that the same letters have in a table. */
  static long inTable(long key) {
    return next(key, '|');
  }

  private static long ending(long hash) {
    return next(hash, ' ');
  }

  private static void beginnings(CharSequence letters, int start, int longest, LongConsumer keys) {
    long hash = FNV_OFFSET;
    for (int length = 1; length <= longest && start + length <= letters.length(); length++) {
      hash = next(hash, letters.charAt(start + length - 1));
      if (length > 1 && (length <= SHORT || length == LONG || length == LONGEST)) {
        keys.accept(hash);
      }
    }
  }

  private static long next(long hash, long character) {
    return (hash ^ character) * FNV_PRIME;
  }
}
