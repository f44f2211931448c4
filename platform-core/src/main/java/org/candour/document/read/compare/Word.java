package org.candour.document.read.compare;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A run of letters or of digits. Punctuation, bullets and capitals are left to the layout.
 *
 * @param key what is compared
 * @param place the page of a PDF, or the paragraph or table row of a document
 */
record Word(String text, String key, int place) {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]+|\\p{N}+");
  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

  static List<Word> in(String text, int place) {
    String plain =
        Normalizer.normalize(INVISIBLE.matcher(text).replaceAll(""), Normalizer.Form.NFKC);
    return WORD.matcher(plain)
        .results()
        .map(MatchResult::group)
        .map(word -> new Word(word, word.toLowerCase(Locale.ROOT), place))
        .toList();
  }

  static List<String> keys(List<Word> words) {
    return words.stream().map(Word::key).toList();
  }

  boolean isNumber() {
    return Character.isDigit(key.charAt(0));
  }
}
