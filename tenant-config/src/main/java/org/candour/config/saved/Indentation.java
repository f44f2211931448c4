package org.candour.config.saved;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.candour.config.defect.Unreadable;
import org.candour.config.tree.Lines;

/**
 * Detects YAML whose indentation an email or web page has removed or collapsed to one space. The
 * structure cannot be recovered.
 */
final class Indentation {
  private static final Pattern FURTHER_IN = Pattern.compile(" {2,}[^ #].*");
  private static final Pattern KEY_ALONE = Pattern.compile("( ?)(\\p{Alnum}[^:]{0,60}): *");
  private static final Pattern KEY = Pattern.compile("( ?)\\p{Alnum}[^:]{0,60}:(?: .*)?");

  /** The minimum number of empty keys, since a single one may be deliberate. */
  private static final int FEWEST = 2;

  private Indentation() {}

  /** Returns whether the whole text has lost its indentation, and reports an error if so. */
  static boolean isLost(String text, Defects defects) {
    Lines lines = new Lines(text);
    List<Place> lost = new ArrayList<>();
    Optional<String> first = Optional.empty();
    for (int line = 1; line < lines.count(); line++) {
      if (FURTHER_IN.matcher(lines.line(line)).matches()) {
        return false;
      }
      Matcher key = KEY_ALONE.matcher(lines.line(line));
      Matcher next = KEY.matcher(lines.line(line + 1));
      if (key.matches() && next.matches() && key.group(1).equals(next.group(1))) {
        first = first.or(() -> Optional.of(key.group(2)));
        lost.add(new Place("", line + 1, 1));
      }
    }
    if (lost.size() < FEWEST) {
      return false;
    }
    defects.add(lost.get(0), Kind.NOT_YAML, Unreadable.LOST_INDENTATION.name(), first.orElse(""));
    return true;
  }
}
