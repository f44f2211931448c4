package org.candour.config.saved;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.candour.config.tree.Lines;

/**
 * Repairs two common YAML mistakes: an unquoted sentence that contains a colon, and a missing space
 * after a key's colon.
 */
final class ColonText {
  private static final Pattern KEY_AND_TEXT =
      Pattern.compile(
          "( *+(?:- ++)*+\\p{Alnum}[^:\"'{}\\[\\]#]{0,60}: ++)([\\p{L}\\p{N}(“‘].*?)(?: ++#.*)?");
  private static final Pattern COLON = Pattern.compile(".*:(?: .*)?");

  private static final Pattern JOINED =
      Pattern.compile("(?m)^( *+(?:- ++)*+\\p{Alpha}[\\p{Alnum} -]{0,60}:)(?=[^\\s/:])");

  private ColonText() {}

  /** Adds the missing space after each key's colon; empty if none is missing. */
  static Optional<String> spaced(String text) {
    return Optional.of(JOINED.matcher(text).replaceAll("$1 ")).filter(its -> !its.equals(text));
  }

  /** Quotes the value on the given line and adds a warning; empty if the value has no colon. */
  static Optional<String> quoted(String text, int number, Defects defects) {
    Lines lines = new Lines(text);
    String line = lines.line(number);
    Matcher its = KEY_AND_TEXT.matcher(line);
    if (!its.matches() || !COLON.matcher(its.group(2)).matches()) {
      return Optional.empty();
    }
    String said = its.group(2).stripTrailing();
    int from = lines.offset(new Place("", number, 1)) + its.start(2);
    Place place = new Place("", number, line.codePointCount(0, its.start(2)) + 1);
    defects.add(place, Kind.COLON_TAKEN, said);
    String quoted = "'" + said.replace("'", "''") + "'";
    return Optional.of(text.substring(0, from) + quoted + text.substring(from + said.length()));
  }
}
