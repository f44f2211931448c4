package org.candour.config.saved;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.candour.config.tree.Lines;

/**
 * Repairs mojibake: UTF-8 that was read as Windows-1252, once or several times, such as "â€™" for
 * an apostrophe. Each repaired line produces a warning.
 */
final class Garbled {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final String SECOND = "[\u0080-\u00BF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]";

  /** Matches only sequences that do not occur naturally in English or Welsh. */
  private static final Pattern SIGN =
      Pattern.compile(
          "[ÂÃ]" + SECOND + "|[ÄÅ][\u00A1-\u00BF]|â" + SECOND + "{2}|â€|ðŸ" + SECOND + "{2}");

  private static final int MOST_TIMES = 3;

  private Garbled() {}

  static String repaired(String text, Defects defects) {
    String now = text;
    for (int times = 0; times < MOST_TIMES && SIGN.matcher(now).find(); times++) {
      now = SIGN.matcher(now).replaceAll(found -> Matcher.quoteReplacement(meant(found)));
    }
    if (!now.equals(text)) {
      say(new Lines(text), new Lines(now), defects);
    }
    return now;
  }

  /** Warns about the first repaired word on each line. */
  private static void say(Lines before, Lines after, Defects defects) {
    for (int line = 1; line <= before.count(); line++) {
      String was = before.line(line);
      String is = after.line(line);
      int at = 0;
      while (at < Math.min(was.length(), is.length()) && was.charAt(at) == is.charAt(at)) {
        at++;
      }
      if (at < was.length()) {
        int from = was.lastIndexOf(' ', at) + 1;
        Place place = new Place("", line, was.codePointCount(0, from) + 1);
        defects.add(place, Kind.GARBLED, word(was, from), word(is, from));
      }
    }
  }

  private static String word(String line, int from) {
    int end = line.indexOf(' ', from);
    return line.substring(from, end < 0 ? line.length() : end);
  }

  private static String meant(MatchResult found) {
    String sign = found.group();
    if (sign.equals("â€")) {
      return "”"; // Its last byte is undefined in Windows-1252 and was lost.
    }
    byte[] bytes = new byte[sign.length()];
    for (int i = 0; i < sign.length(); i++) {
      char one = sign.charAt(i);
      bytes[i] = one < 0x100 ? (byte) one : String.valueOf(one).getBytes(WINDOWS)[0];
    }
    String meant = new String(bytes, StandardCharsets.UTF_8);
    boolean text = meant.codePoints().allMatch(c -> c >= 0xA0 && c != 0xFFFD);
    return text ? meant : sign;
  }
}
