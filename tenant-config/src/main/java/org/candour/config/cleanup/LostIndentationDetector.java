package org.candour.config.cleanup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.candour.config.error.SyntaxErrorKind;
import org.candour.config.yaml.LineIndex;

/**
 * Detects YAML whose indentation an email or web page has removed or collapsed to one space. The
 * structure cannot be recovered.
 */
final class LostIndentationDetector {
  private static final Pattern INDENTED = Pattern.compile(" {2,}[^ #].*");
  private static final Pattern KEY_ALONE = Pattern.compile("( ?)(\\p{Alnum}[^:]{0,60}): *");
  private static final Pattern KEY = Pattern.compile("( ?)\\p{Alnum}[^:]{0,60}:(?: .*)?");

  /** The minimum number of empty keys, since a single one may be deliberate. */
  private static final int MIN_EMPTY_KEYS = 2;

  private LostIndentationDetector() {}

  /** Returns whether the whole text has lost its indentation, and reports an error if so. */
  static boolean isLost(String text, ErrorCollector errors) {
    LineIndex lines = new LineIndex(text);
    List<SourceLocation> lost = new ArrayList<>();
    Optional<String> first = Optional.empty();
    for (int line = 1; line < lines.count(); line++) {
      if (INDENTED.matcher(lines.line(line)).matches()) {
        return false;
      }
      Matcher key = KEY_ALONE.matcher(lines.line(line));
      Matcher next = KEY.matcher(lines.line(line + 1));
      if (key.matches() && next.matches() && key.group(1).equals(next.group(1))) {
        first = first.or(() -> Optional.of(key.group(2)));
        lost.add(new SourceLocation("", line + 1, 1));
      }
    }
    if (lost.size() < MIN_EMPTY_KEYS) {
      return false;
    }
    errors.add(
        lost.get(0), Kind.NOT_YAML, SyntaxErrorKind.LOST_INDENTATION.name(), first.orElse(""));
    return true;
  }
}
