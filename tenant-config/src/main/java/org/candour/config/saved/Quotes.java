package org.candour.config.saved;

/**
 * Straightens the curly quotation marks that Word puts around a whole scalar. Those inside a
 * sentence are content and are left unchanged.
 */
final class Quotes {
  private static final String OPENING = "“„‘";
  private static final String CLOSING = "”“’";

  /** The maximum distance searched for a closing quotation mark. */
  private static final int FAR = 2_000;

  private final StringBuilder text;
  private int at;
  private int depth;

  /** Whether a scalar could start at the current position. */
  private boolean begins = true;

  private Quotes(String text) {
    this.text = new StringBuilder(text);
  }

  static String straight(String text) {
    return text.indexOf('“') < 0 && text.indexOf('‘') < 0 && text.indexOf('„') < 0
        ? text
        : new Quotes(text).straight();
  }

  private String straight() {
    while (at < text.length()) {
      char sign = text.charAt(at);
      if (sign == '#' && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))) {
        at = endOfLine();
      } else if (begins && (sign == '"' || sign == '\'')) {
        at = behind(sign);
        begins = false;
      } else if (begins && OPENING.indexOf(sign) >= 0 && closing() > 0) {
        int end = closing();
        text.setCharAt(at, '"');
        text.setCharAt(end, '"');
        at = end + 1;
        begins = false;
      } else {
        step(sign);
        at++;
      }
    }
    return text.toString();
  }

  private void step(char sign) {
    if (begins && (sign == '{' || sign == '[')) {
      depth++;
    } else if (depth > 0 && (sign == '}' || sign == ']')) {
      depth--;
      begins = false;
    } else if (sign == '\n' || sign == '\r' || (depth > 0 && sign == ',')) {
      begins = true;
    } else if (sign == ':' && blankFollows()) {
      begins = true;
    } else if (!(begins && sign == '-' && blankFollows()) && sign != ' ' && sign != '\t') {
      begins = false;
    }
  }

  private boolean blankFollows() {
    return at + 1 >= text.length() || Character.isWhitespace(text.charAt(at + 1));
  }

  private int endOfLine() {
    int end = at;
    while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
      end++;
    }
    return end;
  }

  /** Returns the offset just past a scalar in straight quotes. */
  private int behind(char quote) {
    int end = at + 1;
    while (end < text.length() && text.charAt(end) != quote) {
      end += quote == '"' && text.charAt(end) == '\\' ? 2 : 1;
    }
    return end + 1;
  }

  /**
   * Returns the offset of the quotation mark that closes the whole scalar starting here; 0 if there
   * is none.
   */
  private int closing() {
    for (int i = at + 1; i < Math.min(text.length(), at + FAR); i++) {
      char sign = text.charAt(i);
      if (sign == '\n' || sign == '\r' || sign == '"' || sign == '\\') {
        return 0;
      }
      if (CLOSING.indexOf(sign) >= 0 && ends(i + 1)) {
        return i;
      }
    }
    return 0;
  }

  private boolean ends(int from) {
    int next = from;
    while (next < text.length() && text.charAt(next) == ' ') {
      next++;
    }
    if (next >= text.length() || "\n\r".indexOf(text.charAt(next)) >= 0) {
      return true;
    }
    char sign = text.charAt(next);
    return (sign == '#' && next > from)
        || (sign == ':' && next == from)
        || (depth > 0 && ",}]".indexOf(sign) >= 0);
  }
}
