package org.candour.config.tree;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.candour.config.defect.Unreadable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/**
 * Turns a YAML parser exception into a likely cause. The parser reports only where it stopped, not
 * what the author did wrong.
 */
final class Cause {
  private static final Pattern KEY = Pattern.compile("^ *(?:- +)*([^:]+):(?: .*)?$");
  private static final Pattern NO_BLANK = Pattern.compile("^ *(?:- +)*([\\p{Alnum} -]+):\\S.*$");

  private static final Pattern MERGE = Pattern.compile("(<{7}|={7}|>{7}|\\|{7})( .*)?");

  /** The shortest line that a mail client could have wrapped. */
  private static final int LONG = 60;

  private final Lines lines;
  private final Defects defects;

  Cause(Lines lines, Defects defects) {
    this.lines = lines;
    this.defects = defects;
  }

  /** Reports why the text cannot be parsed. */
  void say(MarkedYamlEngineException stopped) {
    Place here = place(stopped.getProblemMark());
    OptionalInt merge =
        IntStream.rangeClosed(1, lines.count())
            .filter(line -> MERGE.matcher(lines.line(line)).matches())
            .findFirst();
    if (merge.isPresent()) {
      add(new Place("", merge.getAsInt(), 1), Unreadable.UNFINISHED_MERGE);
      return;
    }
    Place opened = place(stopped.getContextMark());
    String problem = Optional.ofNullable(stopped.getProblem()).orElse("");
    String context = Optional.ofNullable(stopped.getContext()).orElse("");
    if (problem.startsWith("mapping values are not allowed")) {
      colon(here);
    } else if (problem.startsWith("found character '\\t")) {
      add(here, Unreadable.TAB);
    } else if (problem.contains("cannot start any token") || context.contains("block scalar")) {
      add(
          context.contains("block scalar") ? opened : here,
          Unreadable.FIRST_SIGN,
          sign(opened, here));
    } else if (context.contains("quoted scalar")) {
      add(
          problem.contains("escape") || problem.contains("hexadecimal") ? here : opened,
          problem.contains("end of stream") ? Unreadable.OPEN_QUOTE : Unreadable.BACKSLASH);
    } else if (context.contains("flow")) {
      braces(opened, here);
    } else if (problem.contains("<block end>")) {
      levels(here, problem);
    } else if (problem.contains("<document start>")) {
      add(here, isBrokenOff(here) ? Unreadable.BROKEN_OFF : Unreadable.BELONGS_NOWHERE);
    } else if (problem.startsWith("could not find expected ':'")) {
      noColon(opened);
    } else if (problem.startsWith("sequence entries")) {
      add(here, Unreadable.ITEM_AMONG_KEYS);
    } else if (context.contains("anchor") || context.contains("alias") || context.contains("tag")) {
      add(opened, Unreadable.FIRST_SIGN, first(lines.from(opened)));
    } else {
      add(here, Unreadable.OTHER, problem.isEmpty() ? "its form is not known" : problem);
    }
  }

  /** Reports a character that is not allowed in a document. */
  void badSign(int sign, int offset) {
    add(lines.place(offset), Unreadable.BAD_SIGN, String.format("U+%04X", sign));
  }

  /** Reports a syntax error with no known location. */
  void unknown() {
    add(new Place("", 1, 1), Unreadable.OTHER, "its form is not known");
  }

  /**
   * Explains an unexpected colon: either a second one on the line, or a line that is read as
   * continuing the previous one.
   */
  private void colon(Place here) {
    String line = lines.line(here.line());
    Matcher key = KEY.matcher(line);
    int first = line.indexOf(": ") < 0 ? line.length() - 1 : line.indexOf(": ");
    if (first < here.column() - 1 || !key.matches()) {
      add(here, Unreadable.TWO_COLONS);
      return;
    }
    int above = here.line() - 1;
    while (above > 1 && lines.line(above).isBlank()) {
      above--;
    }
    Matcher joined = NO_BLANK.matcher(lines.line(above));
    if (joined.matches()) {
      add(new Place("", above, 1), Unreadable.NO_BLANK, joined.group(1).strip());
    } else if (indentation(lines.line(above)) == indentation(line)) {
      noColon(new Place("", above, 1));
    } else {
      add(here, Unreadable.TOO_FAR_IN, key.group(1).strip());
    }
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }

  private void noColon(Place here) {
    Matcher joined = NO_BLANK.matcher(lines.line(here.line()));
    if (joined.matches()) {
      add(here, Unreadable.NO_BLANK, joined.group(1).strip());
    } else {
      add(here, isBrokenOff(here) ? Unreadable.BROKEN_OFF : Unreadable.NO_COLON);
    }
  }

  private boolean isBrokenOff(Place here) {
    return lines.line(here.line() - 1).stripTrailing().length() >= LONG;
  }

  private void braces(Place opened, Place here) {
    if (lines.from(here).startsWith(":")) {
      add(here, Unreadable.COLON_IN_BRACES);
    } else {
      add(opened, Unreadable.OPEN_BRACE, first(lines.from(opened)), Integer.toString(here.line()));
    }
  }

  private void levels(Place here, String problem) {
    String line = lines.line(here.line());
    String before = line.substring(0, line.length() - lines.from(here).length()).stripTrailing();
    if (before.endsWith("\"") || before.endsWith("'")) {
      behindQuote(here, before.charAt(before.length() - 1));
    } else if (problem.contains("block mapping start")
        || problem.contains("block sequence start")) {
      add(here, Unreadable.BETWEEN_LEVELS);
    } else {
      add(here, Unreadable.ITEM_AMONG_KEYS);
    }
  }

  /**
   * Distinguishes text after a closing quotation mark from an unclosed quotation on an earlier
   * line.
   */
  private void behindQuote(Place here, char mark) {
    for (int above = here.line() - 1; above > 0 && marks(here.line(), mark) % 2 == 0; above--) {
      if (marks(above, mark) % 2 == 1) {
        int column = lines.line(above).indexOf(mark) + 1;
        add(new Place("", above, column), Unreadable.OPEN_QUOTE);
        return;
      }
    }
    add(here, Unreadable.BEHIND_QUOTE);
  }

  private long marks(int line, char mark) {
    return lines.line(line).chars().filter(sign -> sign == mark).count();
  }

  private String sign(Place opened, Place here) {
    String first = first(lines.from(here));
    return "|>".contains(first(lines.from(opened))) ? first(lines.from(opened)) : first;
  }

  private static String first(String text) {
    return text.isEmpty() ? " " : text.substring(0, text.offsetByCodePoints(0, 1));
  }

  private void add(Place place, Unreadable why, String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = why.name();
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    defects.add(place, Kind.NOT_YAML, all);
  }

  private static Place place(Optional<Mark> mark) {
    return mark.map(m -> new Place("", m.getLine() + 1, m.getColumn() + 1))
        .orElse(new Place("", 1, 1));
  }
}
