package org.candour.domain.form;

import java.util.BitSet;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;

/** Lets code that handles any stored answer see through the Markdown of a report's text. */
public final class Markup {

  /**
   * The answer key that declares the format of an entry's report text. An entry without this answer
   * holds plain text.
   */
  public static final String FORMAT = "report-text-format";

  public static final Value MARKDOWN = new Value.Choice("markdown");

  private static final String TABLE_RULE = "^\\|(?: *+:?-++:? *+\\|)++\\n";

  private static final Pattern UNREAD =
      Pattern.compile("(?m)\\\\(\\p{Punct})|^#{1,6} ++|" + TABLE_RULE);

  /** What may be added or changed when a text is copied into a report. */
  private static final Pattern LAYOUT =
      Pattern.compile(
          "(?md)"
              + TABLE_RULE
              + "|^\\s*+(?:\\\\?(?:#{1,6} |- |[•◦▪\\uF0B7\\uF0A7])\\h*+)*+\\\\?|\\\\|\\r|(?<!\\h)\\h++\\r?$");

  private static final Pattern CELL =
      Pattern.compile("(?:\\\\.|[^|\\s])(?:\\\\.|[^|\\s]|\\s++(?!\\|))*+");

  private Markup() {}

  public static boolean isDeclaredIn(Map<String, Value> answers) {
    return answers.getOrDefault(FORMAT, new Value.Nil()).open().equals(MARKDOWN);
  }

  /** Returns Markdown for display as bare text. Dashes and bars still show its items and cells. */
  public static String readable(String markdown) {
    return UNREAD.matcher(markdown).replaceAll("$1");
  }

  /** Returns one of an entry's answers for display. */
  public static Value readable(Value answer, Map<String, Value> all) {
    return isDeclaredIn(all) && answer.open() instanceof Value.Text text
        ? new Value.Text(readable(text.text()))
        : answer;
  }

  /** Returns a text in the form that {@link #replace} searches. */
  public static String withoutLayout(String text) {
    return LAYOUT.matcher(text).replaceAll("");
  }

  /** Puts a marker in place of each match, whatever escapes, bullets or indents interrupt it. */
  public static String replace(String text, Pattern sought, String marker) {
    BitSet kept = new BitSet();
    kept.set(0, text.length());
    LAYOUT.matcher(text).results().forEach(sign -> kept.clear(sign.start(), sign.end()));
    int[] origins = kept.stream().toArray();
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (MatchResult found : sought.matcher(withoutLayout(text)).results().toList()) {
      if (found.end() > found.start()) {
        result.append(text, from, origins[found.start()]).append(marker);
        from = origins[found.end() - 1] + 1;
      }
    }
    return result.append(text, from, text.length()).toString();
  }

  /**
   * Returns a marker for each cell that a passage spans, so that later cells keep their columns.
   */
  public static String mask(String passage, String marker) {
    return passage.contains("|")
        ? CELL.matcher(passage).replaceAll(cell -> cell.group().matches(":?-+:?") ? "$0" : marker)
        : marker;
  }
}
