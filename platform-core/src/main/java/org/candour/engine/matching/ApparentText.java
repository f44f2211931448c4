package org.candour.engine.matching;

import java.text.Normalizer;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A text as it looks: without invisible characters, with one space for any gap, and with plain
 * letters and digits in place of those that only resemble them.
 */
public final class ApparentText {
  /** Cyrillic and Greek letters, and the Latin ones that they look like. */
  private static final String LOOKALIKES = "АВЕКМНОРСТХаеорсухіјѕΑΒΕΖΗΙΚΜΝΟΡΤΥΧο";

  private static final String LATIN = "ABEKMHOPCTXaeopcyxijsABEZHIKMNOPTYXo";

  private static final Pattern SPACED_OUT =
      Pattern.compile("(?<!\\p{L})\\p{L}(?: \\p{L}(?!\\p{L})){2,}+");

  /**
   * Markdown does not print this backslash. One before a bar is kept, since it holds a cell
   * together.
   */
  private static final Pattern ESCAPE = Pattern.compile("\\\\[\\p{Punct}&&[^|]]");

  private static final List<String> ASCII =
      IntStream.range(0, 128).mapToObj(Character::toString).toList();

  private final StringBuilder text = new StringBuilder();
  private final int[] origins;

  public ApparentText(String stored) {
    IntStream.Builder positions = IntStream.builder();
    BitSet insideWord = new BitSet();
    SPACED_OUT.matcher(stored).results().forEach(word -> insideWord.set(word.start(), word.end()));
    for (int at = 0; at < stored.length(); at = stored.offsetByCodePoints(at, 1)) {
      String seen = seen(stored, at);
      boolean afterSpace = text.isEmpty() || text.charAt(text.length() - 1) == ' ';
      if (!seen.equals(" ") || !(afterSpace || insideWord.get(at))) {
        text.append(seen);
        for (int count = 0; count < seen.length(); count++) {
          positions.add(at);
        }
      }
    }
    origins = positions.add(stored.length()).build().toArray();
  }

  private static String seen(String stored, int at) {
    int character = stored.codePointAt(at);
    if (Character.isWhitespace(character)) {
      return " ";
    }
    if (character == '\\' && ESCAPE.matcher(stored).region(at, stored.length()).lookingAt()) {
      return "";
    }
    if (character < ASCII.size()) {
      return ASCII.get(character);
    }
    int lookalike = LOOKALIKES.indexOf(character);
    if (lookalike >= 0 && (isLatin(stored, at - 1) || isLatin(stored, at + 1))) {
      return LATIN.substring(lookalike, lookalike + 1);
    }
    return switch (Character.getType(character)) {
      case Character.FORMAT -> character == 0xad ? "\u00ad" : ""; // a line may end at a real hyphen
      case Character.OTHER_NUMBER -> " "; // a raised footnote number
      case Character.MODIFIER_SYMBOL ->
          Character.toString(character); // may stand for an apostrophe
      default -> Normalizer.normalize(Character.toString(character), Normalizer.Form.NFKC);
    };
  }

  private static boolean isLatin(String text, int at) {
    return at >= 0
        && at < text.length()
        && Character.UnicodeScript.of(text.charAt(at)) == Character.UnicodeScript.LATIN;
  }

  public String text() {
    return text.toString();
  }

  /** Returns where a position in this text is in the stored one. */
  public int origin(int position) {
    return origins[position];
  }
}
