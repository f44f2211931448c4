package org.candour.domain.rule;

import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;

/** Text helpers for user-facing messages: lists, capitalisation and punctuation. */
public final class Sentence {
  private Sentence() {}

  /** Joins items as "a, b and c". */
  public static String and(List<String> items) {
    return join(items, " and ");
  }

  /** Joins items as "a, b or c". */
  public static String or(List<String> items) {
    return join(items, " or ");
  }

  public static String capitalise(String text) {
    return text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.UK) + text.substring(1);
  }

  /** Lower-cases the first letter, for use after a colon. */
  public static String uncapitalise(String text) {
    return text.isEmpty() ? text : text.substring(0, 1).toLowerCase(Locale.UK) + text.substring(1);
  }

  /** Returns a name for use after "the". A name with further capitals is left as it is. */
  public static String nameInSentence(String name) {
    return name.chars().skip(1).anyMatch(Character::isUpperCase) ? name : uncapitalise(name);
  }

  /** Derives a fallback name from an id, for an item that was removed from a draft. */
  public static String ofId(String id) {
    return id.replace('-', ' ');
  }

  /** Adds a full stop if needed, so that another sentence can follow user input. */
  public static String withFullStop(String text) {
    String typed = text.strip();
    return typed.isEmpty() || typed.matches("(?s).*[.!?…]") ? typed : typed + ".";
  }

  /** Formats a date as "14 January 2026". */
  public static String day(LocalDate day) {
    return day.getDayOfMonth()
        + " "
        + day.getMonth().getDisplayName(TextStyle.FULL, Locale.UK)
        + " "
        + day.getYear();
  }

  private static String join(List<String> items, String last) {
    int end = items.size() - 1;
    return end < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, end)) + last + items.get(end);
  }
}
