package org.candour.config.cleanup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.candour.config.yaml.LineIndex;

/**
 * Repairs two common YAML mistakes: an unquoted sentence that contains a colon, and a missing space
 * after a key's colon.
 */
final class ColonRepair {
  private static final Pattern KEY_AND_TEXT =
      Pattern.compile(
          "( *+(?:- ++)*+\\p{Alnum}[^:\"'{}\\[\\]#]{0,60}: ++)([\\p{L}\\p{N}(“‘].*?)(?: ++#.*)?");
  private static final Pattern COLON = Pattern.compile(".*:(?: .*)?");

  private static final Pattern JOINED =
      Pattern.compile("(?m)^( *+(?:- ++)*+\\p{Alpha}[\\p{Alnum} -]{0,60}:)(?=[^\\s/:])");

  private ColonRepair() {}

  /** Adds the missing space after each key's colon; empty if none is missing. */
  static Optional<String> addMissingSpaces(String text) {
    return Optional.of(JOINED.matcher(text).replaceAll("$1 "))
        .filter(repaired -> !repaired.equals(text));
  }

  /** Quotes the value on the given line and adds a warning; empty if the value has no colon. */
  static Optional<String> quoteValue(String text, int number, ErrorCollector errors) {
    LineIndex lines = new LineIndex(text);
    String line = lines.line(number);
    Matcher matcher = KEY_AND_TEXT.matcher(line);
    if (!matcher.matches() || !COLON.matcher(matcher.group(2)).matches()) {
      return Optional.empty();
    }
    String value = matcher.group(2).stripTrailing();
    int from = lines.offset(new SourceLocation("", number, 1)) + matcher.start(2);
    SourceLocation location =
        new SourceLocation("", number, line.codePointCount(0, matcher.start(2)) + 1);
    errors.add(location, Kind.COLON_TAKEN, value);
    String quoted = "'" + value.replace("'", "''") + "'";
    return Optional.of(text.substring(0, from) + quoted + text.substring(from + value.length()));
  }
}
