package org.candour.config.review;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows how a phrase changed, without repeating what did not: "10 → 7 working days". */
final class WordDiff {
  private static final Pattern UNIT_OF_TIME = Pattern.compile("(hour|day|week|month|year)s?\\W*");

  /** The most words, in both phrases together, that are shown in full. */
  private static final int SHORT = 12;

  private static final int MAX_LENGTH = 160;

  private WordDiff() {}

  static String of(String before, String after) {
    List<String> was = words(before);
    List<String> is = words(after);
    int shortest = Math.min(was.size(), is.size());
    int start = 0;
    while (start < shortest && was.get(start).equals(is.get(start))) {
      start++;
    }
    int end = 0;
    while (end < shortest - start
        && was.get(was.size() - 1 - end).equals(is.get(is.size() - 1 - end))) {
      end++;
    }
    String gone = String.join(" ", was.subList(start, was.size() - end));
    String added = String.join(" ", is.subList(start, is.size() - end));
    if (gone.isEmpty() || added.isEmpty()) {
      return gone.isEmpty() ? "adds " + quote(added) : "removes " + quote(gone);
    }
    List<String> onlyNew = without(added, gone);
    List<String> onlyOld = without(gone, added);
    // Scattered words would not read as a phrase.
    if (onlyNew.isEmpty() != onlyOld.isEmpty()
        && was.size() + is.size() > SHORT
        && added.contains(String.join(" ", onlyNew))
        && gone.contains(String.join(" ", onlyOld))) {
      return onlyOld.isEmpty()
          ? "adds " + quote(String.join(" ", onlyNew))
          : "removes " + quote(String.join(" ", onlyOld));
    }
    boolean number = gone.matches("\\d+") && added.matches("\\d+");
    if (!number) {
      return was.size() + is.size() <= SHORT
          ? String.join(" ", was) + " → " + String.join(" ", is)
          : sentences(was, start, end) + " → " + sentences(is, start, end);
    }
    // A unit can have two words, as in "working days".
    int next = is.size() - end;
    int unit = end > 1 && UNIT_OF_TIME.matcher(is.get(next + 1)).matches() ? 2 : Math.min(end, 1);
    return Stream.of(
            is.subList(end == 0 ? Math.max(0, start - 1) : start, start),
            List.of(gone, "→", added),
            is.subList(next, next + unit))
        .flatMap(List::stream)
        .collect(Collectors.joining(" "));
  }

  /** Returns the whole sentences that lie between so many words at the start and at the end. */
  private static String sentences(List<String> words, int start, int end) {
    int from = start;
    while (from > 0 && !words.get(from - 1).endsWith(".")) {
      from--;
    }
    int to = words.size() - end;
    while (to < words.size() && !words.get(to - 1).endsWith(".")) {
      to++;
    }
    return String.join(" ", words.subList(from, to)).replaceFirst("\\.$", "");
  }

  /** Returns the words that the other phrase lacks, ignoring those that only join a list. */
  private static List<String> without(String phrase, String other) {
    List<String> left = new ArrayList<>(List.of(phrase.split("[,;.]?(\\s+|$)", 0)));
    List.of(other.split("[,;.]?(\\s+|$)", 0)).forEach(left::remove);
    return left.equals(List.of("and")) ? List.of() : left;
  }

  private static List<String> words(String phrase) {
    return List.of(phrase.strip().replaceFirst("\\.$", "").split("\\s+", -1));
  }

  static String shorten(String text) {
    return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH).stripTrailing() + "…" : text;
  }

  /** Shortens a phrase and puts it in quotation marks, which never stand next to its own. */
  static String quote(String phrase) {
    String text = shorten(phrase);
    if (text.matches("“[^“”]*”")) {
      return text;
    }
    boolean doubled = text.startsWith("“") || text.endsWith("”");
    return "“" + (doubled ? text.replace('“', '‘').replace('”', '’') : text) + "”";
  }
}
