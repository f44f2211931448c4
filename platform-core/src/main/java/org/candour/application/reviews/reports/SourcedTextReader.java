package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.Markdown;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReviewAnswer;

/**
 * Finds the copied answers in a box's text. In the editor a copy starts with the name of its
 * source, which the paper moves to the margin. Only a source that the record has is recognised, and
 * no other word is dropped but the subheading that was drafted above a copy.
 */
final class SourcedTextReader {
  private static final Pattern BREAK = Pattern.compile("\\n\\s*\\n|\\n(?=## )");
  private static final Pattern NOT_A_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
  private static final String SUBHEADING = "## ";

  /** The fewest words in a row that a changed copy has in common with its source. */
  private static final int KEPT_WORDS = 4;

  /** An answer as it would be copied: its first paragraph has no prefix. */
  private record Copy(ReviewAnswer answer, List<String> prefixes, List<String> paragraphs) {
    Optional<String> after(String paragraph) {
      for (String prefix : prefixes) {
        if (paragraph.startsWith(prefix)) {
          return Optional.of(paragraph.substring(prefix.length()));
        }
      }
      return Optional.empty();
    }
  }

  private final ReviewRecord record;
  private final RestrictedWords restricted;
  private final IdentityHashMap<ReviewAnswer, Copy> copies = new IdentityHashMap<>();
  private final List<ReviewAnswer> quotable;

  SourcedTextReader(ReviewRecord record, ReportTemplate template, RestrictedWords restricted) {
    this.record = record;
    this.restricted = restricted;
    this.quotable = record.answers().quotable(template).filter(ReviewAnswer::isNarrative).toList();
  }

  /**
   * Splits a text into the author's words and copies.
   *
   * @param expected the answers that it was drafted from, each with its drafted subheading
   */
  List<SourcedText> read(String markdown, Map<ReviewAnswer, String> expected) {
    return read(markdown, expected, any -> true);
  }

  /**
   * The same, but a paragraph that keeps none of its source's phrases is the author's own.
   *
   * @param replaceable selects the answers whose copies remain copies even then
   */
  List<SourcedText> read(
      String markdown, Map<ReviewAnswer, String> expected, Predicate<ReviewAnswer> replaceable) {
    List<String> paragraphs = paragraphs(markdown);
    List<SourcedText> parts = new ArrayList<>();
    List<String> own = new ArrayList<>();
    String subheading = "";
    int next = 0;
    while (next < paragraphs.size()) {
      String paragraph = paragraphs.get(next++);
      Optional<Copy> found = sourceOf(paragraph, subheading, expected, replaceable);
      if (found.isEmpty()) {
        subheading = paragraph.startsWith(SUBHEADING) ? paragraph : subheading;
        own.add(paragraph);
        continue;
      }
      Copy copy = found.get();
      if (!own.isEmpty() && own.get(own.size() - 1).equals(expected.get(copy.answer()))) {
        own.remove(own.size() - 1);
      }
      flush(own, parts);
      List<String> words = new ArrayList<>(List.of(copy.after(paragraph).orElseThrow()));
      List<String> original = copy.paragraphs().stream().map(SourcedTextReader::letters).toList();
      while (next < paragraphs.size() && original.lastIndexOf(letters(paragraphs.get(next))) > 0) {
        words.add(paragraphs.get(next++));
      }
      boolean edited = !words.stream().map(SourcedTextReader::letters).toList().equals(original);
      // Behind its prefix, a first line that looks like a list was not escaped.
      if (Markdown.escape(words.get(0)).equals(copy.paragraphs().get(0))) {
        words.set(0, copy.paragraphs().get(0));
      }
      parts.add(
          new SourcedText(
              String.join("\n\n", words),
              Optional.of(copy.answer()),
              edited,
              !expected.containsKey(copy.answer())));
    }
    flush(own, parts);
    return parts;
  }

  /**
   * Splits a box that names no source into runs of its recorded words and of additions. Empty if
   * the recorded words have themselves been changed.
   */
  Optional<List<Run>> additionsTo(ReportBox box) {
    String text = restricted.withholdFrom(box.text());
    if (box.isCopy(text)) {
      return Optional.of(text.isEmpty() ? List.of() : List.of(new Run(box.text(), false)));
    }
    List<Run> runs = new ArrayList<>();
    String unread = letters(box.recorded());
    for (String paragraph : paragraphs(text)) {
      String letters = letters(paragraph);
      boolean added = letters.isEmpty() || !unread.startsWith(letters);
      unread = added ? unread : unread.substring(letters.length());
      int last = runs.size() - 1;
      if (last >= 0 && runs.get(last).added() == added) {
        runs.set(last, new Run(runs.get(last).markdown() + "\n\n" + paragraph, added));
      } else {
        runs.add(new Run(paragraph, added));
      }
    }
    return unread.isEmpty() ? Optional.of(runs) : Optional.empty();
  }

  /** Neighbouring paragraphs that are all the record's, or all added by the author. */
  record Run(String markdown, boolean added) {}

  /** Returns a text without the copies of some answers, and without their drafted subheading. */
  String without(String markdown, Map<ReviewAnswer, String> removed) {
    List<String> paragraphs = paragraphs(markdown);
    List<String> kept = new ArrayList<>();
    List<String> continuation = List.of();
    for (String paragraph : paragraphs) {
      Optional<Copy> copy =
          sourceOf(paragraph, "", removed, any -> true)
              .filter(found -> removed.containsKey(found.answer()));
      if (copy.isPresent()) {
        continuation =
            copy.get().paragraphs().stream().skip(1).map(SourcedTextReader::letters).toList();
        kept.remove(removed.get(copy.get().answer()));
      } else if (!continuation.contains(letters(paragraph))) {
        continuation = List.of();
        kept.add(paragraph);
      }
    }
    return kept.equals(paragraphs) ? markdown : join(kept);
  }

  private static void flush(List<String> own, List<SourcedText> parts) {
    if (!own.isEmpty()) {
      parts.add(SourcedText.own(join(own)));
      own.clear();
    }
  }

  private static String join(List<String> paragraphs) {
    return paragraphs.stream()
        .map(paragraph -> paragraph + (paragraph.startsWith(SUBHEADING) ? "\n" : "\n\n"))
        .collect(Collectors.joining())
        .strip();
  }

  /**
   * Prefers the answer that a paragraph repeats, then one that is expected under its subheading.
   */
  private Optional<Copy> sourceOf(
      String paragraph,
      String subheading,
      Map<ReviewAnswer, String> expected,
      Predicate<ReviewAnswer> replaceable) {
    if (!paragraph.contains(": ")) {
      return Optional.empty();
    }
    return Stream.concat(expected.keySet().stream(), quotable.stream())
        .map(answer -> copies.computeIfAbsent(answer, this::copyOf))
        .filter(copy -> !copy.paragraphs().isEmpty() && copy.after(paragraph).isPresent())
        .filter(
            copy ->
                repeats(copy, paragraph)
                    || replaceable.test(copy.answer())
                    || keepsWords(copy, paragraph))
        .min(
            Comparator.comparing((Copy copy) -> !repeats(copy, paragraph))
                .thenComparing(copy -> !subheading.equals(expected.get(copy.answer())))
                .thenComparing(copy -> !expected.containsKey(copy.answer()))
                .thenComparing(copy -> -sharedWords(copy, paragraph)));
  }

  private static boolean repeats(Copy copy, String paragraph) {
    return letters(copy.after(paragraph).orElseThrow()).equals(letters(copy.paragraphs().get(0)));
  }

  /** An author can also begin a paragraph of their own with the name of an agency. */
  private static boolean keepsWords(Copy copy, String paragraph) {
    List<String> source = words(String.join(" ", copy.paragraphs()));
    List<String> typed = words(copy.after(paragraph).orElseThrow());
    int length = Math.max(1, Math.min(KEPT_WORDS, Math.min(source.size(), typed.size())));
    return !Collections.disjoint(runs(source, length), runs(typed, length));
  }

  private static List<String> words(String text) {
    return NOT_A_LETTER
        .splitAsStream(text.toLowerCase(Locale.ROOT))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private static Set<List<String>> runs(List<String> words, int length) {
    return IntStream.rangeClosed(length, words.size())
        .mapToObj(end -> words.subList(end - length, end))
        .collect(Collectors.toSet());
  }

  private static long sharedWords(Copy copy, String paragraph) {
    Set<String> words = new HashSet<>(List.of(copy.paragraphs().get(0).split(" ", -1)));
    return Stream.of(paragraph.split(" ", -1)).filter(words::contains).count();
  }

  private Copy copyOf(ReviewAnswer answer) {
    String source = record.answers().attribution(answer).source();
    return new Copy(
        answer,
        List.of(source + ": ", source + SectionTextDrafter.BEFORE_DEATH),
        paragraphs(restricted.withholdFrom(Markdown.escape(answer.text()))));
  }

  /** A subheading is a paragraph of its own, even with no empty line after it. */
  private static List<String> paragraphs(String markdown) {
    return BREAK
        .splitAsStream(markdown)
        .flatMap(
            block ->
                block.startsWith(SUBHEADING) ? Stream.of(block.split("\n", 2)) : Stream.of(block))
        .filter(block -> !block.isBlank())
        .toList();
  }

  /** Saving may change a copy's bullets and spaces, which does not make it the author's. */
  private static String letters(String text) {
    return NOT_A_LETTER.matcher(text).replaceAll("");
  }
}
