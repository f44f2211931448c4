package org.candour.application.common.sections;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits plain text into items for its author to confirm. Every word is in one of them. */
public final class SuggestedItems {
  private static final Pattern NUMBER = Pattern.compile("^\\(?\\d{1,2}[.)]\\h++(?=\\S)");
  private static final Pattern BULLET = Pattern.compile("^[-*•·▪]\\h++(?=\\S)");
  private static final Pattern PART =
      Pattern.compile("^(?:\\h|(?:[-*•·▪o]|\\(?(?:[a-z]|[ivx]+)[.)])\\h)");

  private SuggestedItems() {}

  /** Splits at numbers, or else bullets, or else paragraphs, or else lines. */
  public static List<String> in(String text) {
    List<String> lines = text.strip().lines().toList();
    Pattern start = lines.stream().anyMatch(NUMBER.asPredicate()) ? NUMBER : BULLET;
    boolean byLine = lines.stream().noneMatch(start.asPredicate().or(String::isBlank));
    List<StringBuilder> items = new ArrayList<>();
    boolean afterBlank = false;
    for (String line : lines) {
      Matcher marker = start.matcher(line);
      if (marker.find()) {
        items.add(new StringBuilder(line.substring(marker.end()).strip()));
      } else if (!line.isBlank()) {
        if (items.isEmpty() || ((byLine || afterBlank) && !PART.matcher(line).find())) {
          items.add(new StringBuilder(line.strip()));
        } else {
          items.get(items.size() - 1).append('\n').append(line.strip());
        }
      }
      afterBlank = line.isBlank();
    }
    return items.stream().map(StringBuilder::toString).toList();
  }

  /** Returns a line's words, without its number or bullet. */
  public static String unmarked(String line) {
    return BULLET
        .matcher(NUMBER.matcher(line.strip()).replaceFirst(""))
        .replaceFirst("")
        .replaceAll("\\h+", " ");
  }
}
