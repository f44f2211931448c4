package org.candour.web.common.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.search.EnglishWords;
import org.candour.application.common.search.EnglishWords.Word;

/** The few lines of a section that best match a search, in parts, with the matches marked. */
public record Excerpt(List<Part> parts) {
  private static final int MAX_LENGTH = 240;

  /** A run of plain text. */
  public record Part(String text, boolean marked) {}

  /** Takes the excerpt from the first passage that has the most of these stems. */
  static Excerpt of(List<String> passages, List<String> stems) {
    String passage =
        passages.stream().max(Comparator.comparingLong(text -> countStems(text, stems))).orElse("");
    String text = shorten(passage, stems);
    List<Part> parts = new ArrayList<>();
    int done = 0;
    for (Word match : matches(text, stems)) {
      parts.add(new Part(text.substring(done, match.start()), false));
      parts.add(new Part(text.substring(match.start(), match.end()), true));
      done = match.end();
    }
    parts.add(new Part(text.substring(done), false));
    return new Excerpt(parts);
  }

  private static List<Word> matches(String text, List<String> stems) {
    return EnglishWords.in(text).stream().filter(word -> stems.contains(word.stem())).toList();
  }

  private static long countStems(String text, List<String> stems) {
    return matches(text, stems).stream().map(Word::stem).distinct().count();
  }

  /** Cuts a long passage between words, so that its first match is in the first half. */
  private static String shorten(String passage, List<String> stems) {
    if (passage.length() <= MAX_LENGTH) {
      return passage;
    }
    int firstMatch = matches(passage, stems).stream().mapToInt(Word::start).findFirst().orElse(0);
    int start = passage.lastIndexOf(' ', firstMatch - MAX_LENGTH / 2) + 1;
    int end = passage.indexOf(' ', start + MAX_LENGTH);
    String rest = end < 0 ? passage.substring(start) : passage.substring(start, end) + " …";
    return start == 0 ? rest : "… " + rest;
  }
}
