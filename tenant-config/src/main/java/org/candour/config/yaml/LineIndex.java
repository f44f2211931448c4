package org.candour.config.yaml;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.error.SourceLocation;

/**
 * Converts between string offsets and line and column positions. Columns count code points, as the
 * YAML parser does, rather than UTF-16 chars.
 */
public final class LineIndex {
  private final String text;
  private final List<Integer> starts = new ArrayList<>(List.of(0));

  /** Whether the text has no surrogate pairs, as is nearly always so. */
  private final boolean noSurrogates;

  public LineIndex(String text) {
    this.text = text;
    this.noSurrogates = text.codePointCount(0, text.length()) == text.length();
    // Every line ending becomes a line feed at the offset of its last character.
    String feeds = text.indexOf('\r') < 0 ? text : text.replace("\r\n", " \n").replace('\r', '\n');
    for (int end = feeds.indexOf('\n'); end >= 0; end = feeds.indexOf('\n', end + 1)) {
      starts.add(end + 1);
    }
  }

  public int count() {
    return starts.size();
  }

  /** Returns a line by its 1-based number, without the terminator; empty if there is none. */
  public String line(int number) {
    if (number < 1 || number > starts.size()) {
      return "";
    }
    int end = number < starts.size() ? starts.get(number) : text.length();
    int from = starts.get(number - 1);
    while (end > from && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
      end--;
    }
    return text.substring(from, end);
  }

  /** Returns the string offset of a location. */
  public int offset(SourceLocation location) {
    if (location.line() > starts.size()) {
      return text.length();
    }
    int from = starts.get(location.line() - 1);
    int codePoints = location.column() - 1;
    return Math.min(
        text.length(),
        noSurrogates
            ? from + codePoints
            : text.offsetByCodePoints(
                from, Math.min(codePoints, text.codePointCount(from, text.length()))));
  }

  /**
   * Returns the next non-blank character on the same line, starting at a location; 0 if there is
   * none.
   */
  char nextNonBlank(SourceLocation location) {
    int at = offset(location);
    while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at++;
    }
    return at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r'
        ? text.charAt(at)
        : 0;
  }

  /** Returns the rest of the line from a location. */
  public String restOfLine(SourceLocation location) {
    String line = line(location.line());
    int at =
        offset(location) - (starts.size() < location.line() ? 0 : starts.get(location.line() - 1));
    return line.substring(Math.max(0, Math.min(line.length(), at)));
  }

  /** Returns the location of a string offset. */
  public SourceLocation location(int offset) {
    int found = java.util.Collections.binarySearch(starts, offset);
    int line = found >= 0 ? found : -found - 2;
    return new SourceLocation("", line + 1, text.codePointCount(starts.get(line), offset) + 1);
  }
}
