package org.candour.config.cleanup;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the page breaks, tabs, non-breaking spaces and bullets that Word and web pages put where
 * YAML needs plain characters. Inside a sentence, tabs, spaces and bullets are left unchanged.
 */
final class StructuralCharacterNormaliser {
  private static final String UNICODE_SPACES = "\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000";
  private static final String INVISIBLE = "\u200B-\u200D\u2060\uFEFF\u00AD";
  private static final String BREAKS = "\f\u000B\u2028\u2029";

  private static final Pattern ANY =
      Pattern.compile("[\t•◦▪·–—" + UNICODE_SPACES + INVISIBLE + BREAKS + "]");
  private static final Pattern BREAK_AT_THE_EDGE =
      Pattern.compile(
          "(?<![^\r\n])[" + BREAKS + "]++|(?<![" + BREAKS + "])[" + BREAKS + "]++(?![^\r\n])");
  private static final Pattern BREAK_BEFORE_A_KEY =
      Pattern.compile(
          "(?<!["
              + BREAKS
              + "])["
              + BREAKS
              + "]++(?= {0,40}(?:- |\\p{Alnum}[\\p{Alnum} -]{0,60}:[ \r\n"
              + BREAKS
              + "]))");
  private static final Pattern OTHER_BREAK = Pattern.compile("[" + BREAKS + "]++");
  private static final Pattern INDENTATION =
      Pattern.compile("^[ \t" + UNICODE_SPACES + INVISIBLE + "]++");
  private static final Pattern BULLET =
      Pattern.compile("^( *+)[-•◦▪·–—][ \t" + UNICODE_SPACES + "]++(?=\\S)");
  private static final Pattern AFTER_A_KEY =
      Pattern.compile(
          "((?:^ *+(?:- ++)*+|[{,] *+)[\"“]?\\p{Alnum}[\\p{Alnum} "
              + UNICODE_SPACES
              + "-]{0,60}[\"”]?):["
              + UNICODE_SPACES
              + "]++");
  private static final Pattern TABS = Pattern.compile("(?m)^\t++[^\\s]");
  private static final Pattern BLANKS_FIRST =
      Pattern.compile("(?m)^\t*+[ " + UNICODE_SPACES + "]++[^\\s]");

  private static final Pattern LINE = Pattern.compile("[^\r\n]++");

  /** The replacement for a leading tab. */
  private final String tab;

  /** The columns at which the open lists' items start. */
  private final NavigableSet<Integer> items = new TreeSet<>();

  private String previousLine = "";

  private StructuralCharacterNormaliser(String tab) {
    this.tab = tab;
  }

  /** Returns the text with plain characters in every structural position. */
  static String normalise(String text) {
    if (!hasSpecialCharacter(text)) {
      return text;
    }
    String broken = replaceBreaks(text);
    // If no line is indented with spaces, a tab counts as one level.
    boolean step = TABS.matcher(broken).find() && !BLANKS_FIRST.matcher(broken).find();
    StructuralCharacterNormaliser signs = new StructuralCharacterNormaliser(step ? "  " : "\t");
    return LINE.matcher(broken)
        .replaceAll(line -> Matcher.quoteReplacement(signs.line(line.group())));
  }

  /** Skips the pattern for printable ASCII, because a node reads every framework as it starts. */
  private static boolean hasSpecialCharacter(String text) {
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next != '\n'
          && (next < ' ' || next > '~')
          && ANY.matcher(String.valueOf(next)).matches()) {
        return true;
      }
    }
    return false;
  }

  private static String replaceBreaks(String text) {
    if (BREAKS.chars().allMatch(character -> text.indexOf(character) < 0)) {
      return text;
    }
    String broken = BREAK_AT_THE_EDGE.matcher(text).replaceAll("");
    broken = BREAK_BEFORE_A_KEY.matcher(broken).replaceAll("\n");
    return OTHER_BREAK.matcher(broken).replaceAll(" ");
  }

  private String line(String line) {
    if (line.isBlank()) {
      return line;
    }
    String now = line;
    if (hasSpecialCharacter(line)) {
      now = INDENTATION.matcher(now).replaceFirst(m -> Matcher.quoteReplacement(blanks(m.group())));
      now = AFTER_A_KEY.matcher(item(now)).replaceAll("$1: ");
    }
    int begins = now.length() - now.stripLeading().length();
    items.tailSet(begins, now.startsWith("- ", begins)).clear();
    if (now.startsWith("- ", begins)) {
      items.add(begins);
    }
    previousLine = now.strip();
    return now;
  }

  /** Replaces a bullet with a hyphen where a list item can start. */
  private String item(String line) {
    Matcher bullet = BULLET.matcher(line);
    return bullet.find() && (previousLine.endsWith(":") || items.contains(bullet.group(1).length()))
        ? bullet.replaceFirst("$1- ")
        : line;
  }

  private String blanks(String indentation) {
    return indentation
        .replaceAll("[" + INVISIBLE + "]", "")
        .replaceAll("[" + UNICODE_SPACES + "]", " ")
        .replace("\t", tab);
  }
}
