package org.candour.document.read.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One of the parts, between semicolons, of an Excel number format.
 *
 * @param test its condition, such as {@code >100}, or empty
 * @param colour an index in the palette, or -1
 * @param literals the fixed text before, between and after the places for a cell's text
 * @param code the section without its colour
 */
record FormatSection(
    String test, int colour, List<String> literals, boolean showsNumber, String code) {
  private static final Pattern TOKEN =
      Pattern.compile("(?is)\"[^\"]*\"|\\[[^]]*]|[\\\\_*].|general|.");
  private static final Pattern NUMERIC = Pattern.compile("(?i)general|[0#?dmyhse]|\\[[hms]+]");
  private static final List<String> COLOURS =
      List.of(
          "[black]", "[white]", "[red]", "[green]", "[blue]", "[yellow]", "[magenta]", "[cyan]");
  private static final FormatSection GENERAL =
      new FormatSection("", -1, List.of("", ""), true, "General");

  static List<FormatSection> parse(String format) {
    if (format.isEmpty()) {
      return List.of(GENERAL);
    }
    List<FormatSection> sections = new ArrayList<>();
    List<String> tokens = new ArrayList<>();
    for (String token : TOKEN.matcher(format).results().map(MatchResult::group).toList()) {
      if (token.equals(";")) {
        sections.add(of(tokens));
        tokens.clear();
      } else {
        tokens.add(token);
      }
    }
    sections.add(of(tokens));
    return sections;
  }

  private static FormatSection of(List<String> tokens) {
    String test = "";
    int colour = -1;
    List<String> literals = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    StringBuilder code = new StringBuilder();
    for (String token : tokens) {
      String lower = token.toLowerCase(Locale.ROOT);
      int index =
          lower.matches("\\[colou?r ?\\d\\d?]")
              ? 7 + Integer.parseInt(lower.replaceAll("\\D", ""))
              : COLOURS.indexOf(lower);
      if (index >= 0) {
        colour = index;
        continue;
      }
      code.append(token);
      if (token.matches("\\[[<>=].*")) {
        test = token.substring(1, token.length() - 1);
      } else if (token.equals("@") || lower.equals("general")) {
        literals.add(literal.toString());
        literal.setLength(0);
      } else {
        literal.append(drawn(token));
      }
    }
    literals.add(literal.toString());
    return new FormatSection(
        test,
        colour,
        literals,
        tokens.stream().anyMatch(NUMERIC.asMatchPredicate()),
        code.toString());
  }

  private static String drawn(String token) {
    return switch (token.charAt(0)) {
      case '[', '_' -> "";
      case '\\' -> token.substring(1);
      case '*' -> token.substring(1).strip().repeat(3);
      default -> token.replace("\"", "");
    };
  }

  boolean showsText() {
    return literals.size() > 1;
  }

  static FormatSection forText(List<FormatSection> sections) {
    FormatSection last = sections.get(sections.size() - 1);
    return sections.size() > 3
            || (last.showsText() && !last.showsNumber)
            || (sections.size() == 1 && last.code.equalsIgnoreCase(GENERAL.code))
        ? last
        : GENERAL;
  }

  static FormatSection forNumber(List<FormatSection> all, double value) {
    List<FormatSection> sections =
        all.stream()
            .limit(3)
            .filter(section -> section.showsNumber || !section.showsText())
            .toList();
    for (int i = 0; i < sections.size(); i++) {
      FormatSection section = sections.get(i);
      boolean bySign = i == 0 ? value > 0 || (value == 0 && sections.size() == 2) : value < 0;
      if (section.test.isEmpty()
          ? bySign || i == sections.size() - 1
          : Condition.holds(value, section.test)) {
        return section;
      }
    }
    return sections.isEmpty() ? all.get(0) : GENERAL;
  }
}
