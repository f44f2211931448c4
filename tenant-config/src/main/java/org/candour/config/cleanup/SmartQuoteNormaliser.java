package org.candour.config.cleanup;

/**
 * Straightens the curly quotation marks that Word puts around a whole scalar. Those inside a
 * sentence are content and are left unchanged.
 */
final class SmartQuoteNormaliser {
  private static final String OPENING = "“„‘";
  private static final String CLOSING = "”“’";

  /** The maximum distance searched for a closing quotation mark. */
  private static final int MAX_LOOKAHEAD = 2_000;

  private final StringBuilder text;
  private int at;
  private int depth;

  /** Whether a scalar could start at the current position. */
  private boolean atScalarStart = true;

  private SmartQuoteNormaliser(String text) {
    this.text = new StringBuilder(text);
  }

  static String straighten(String text) {
    return text.indexOf('“') < 0 && text.indexOf('‘') < 0 && text.indexOf('„') < 0
        ? text
        : new SmartQuoteNormaliser(text).straighten();
  }

  private String straighten() {
    while (at < text.length()) {
      char character = text.charAt(at);
      if (character == '#' && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))) {
        at = endOfLine();
      } else if (atScalarStart && (character == '"' || character == '\'')) {
        at = skipQuoted(character);
        atScalarStart = false;
      } else if (atScalarStart && OPENING.indexOf(character) >= 0 && closing() > 0) {
        int end = closing();
        text.setCharAt(at, '"');
        text.setCharAt(end, '"');
        at = end + 1;
        atScalarStart = false;
      } else {
        step(character);
        at++;
      }
    }
    return text.toString();
  }

  private void step(char character) {
    if (atScalarStart && (character == '{' || character == '[')) {
      depth++;
    } else if (depth > 0 && (character == '}' || character == ']')) {
      depth--;
      atScalarStart = false;
    } else if (character == '\n' || character == '\r' || (depth > 0 && character == ',')) {
      atScalarStart = true;
    } else if (character == ':' && blankFollows()) {
      atScalarStart = true;
    } else if (!(atScalarStart && character == '-' && blankFollows())
        && character != ' '
        && character != '\t') {
      atScalarStart = false;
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
  private int skipQuoted(char quote) {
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
    for (int i = at + 1; i < Math.min(text.length(), at + MAX_LOOKAHEAD); i++) {
      char character = text.charAt(i);
      if (character == '\n' || character == '\r' || character == '"' || character == '\\') {
        return 0;
      }
      if (CLOSING.indexOf(character) >= 0 && ends(i + 1)) {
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
    char character = text.charAt(next);
    return (character == '#' && next > from)
        || (character == ':' && next == from)
        || (depth > 0 && ",}]".indexOf(character) >= 0);
  }
}
