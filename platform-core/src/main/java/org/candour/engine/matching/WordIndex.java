package org.candour.engine.matching;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.domain.criteria.GarbledWords;
import org.candour.domain.criteria.SearchNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * The words of a text with their positions, for finding names regardless of case, accents and
 * apostrophes.
 *
 * <p>Words are also split inside "O’Brien", "ZoeNotes" and "smith2024", because names appear like
 * that in possessives and file names. A name may match several consecutive words.
 */
public final class WordIndex {
  private static final String APOSTROPHES = "'’‘ʼ`´′";

  /** A shorter name is not matched across spaces: "Isa" must not match "is a". */
  private static final int SHORTEST_SPLIT_NAME = 6;

  private static final int SHORTEST_PLURAL = 3;

  /** A range of the original text; the end is exclusive. */
  public record Span(int start, int end) {}

  /** A normalised word; {@code attached} if no space or punctuation precedes it. */
  private record Word(String plain, int start, int end, boolean attached) {}

  private final List<Word> words = new ArrayList<>();

  /**
   * The positions of the words.
   *
   * @param continuations by a word and the next word's first letter, so that "Ali Khan" is not
   *     tried at every "a"
   */
  private record Positions(
      Map<String, List<Integer>> occurrences, Map<String, List<Integer>> continuations) {}

  /** Made on first use, because a {@link PhraseSet} rules out most texts without it. */
  private volatile @Nullable Positions positions;

  private int longestWord;
  private final String source;
  private @Nullable GarbledWords garbled;

  public WordIndex(String text) {
    source = text;
    int position = 0;
    boolean attached = false;
    while (position < text.length()) {
      int character = text.codePointAt(position);
      if (isWordCharacter(character)) {
        int end = endOfWord(text, position);
        String plain = normalise(text.substring(position, end));
        words.add(new Word(plain, position, end, attached));
        longestWord = Math.max(longestWord, plain.length());
        position = end;
        attached = true;
      } else {
        attached &=
            isApostrophe(character)
                || character == '*'
                || Character.getType(character) == Character.FORMAT;
        position += Character.charCount(character);
      }
    }
  }

  private Positions positions() {
    Positions known = positions;
    if (known == null) {
      known = indexWords();
      positions = known;
    }
    return known;
  }

  private Positions indexWords() {
    Map<String, List<Integer>> occurrences = new HashMap<>();
    Map<String, List<Integer>> continuations = new HashMap<>();
    for (int index = 0; index < words.size(); index++) {
      occurrences.computeIfAbsent(wordAt(index), word -> new ArrayList<>()).add(index);
    }
    char following = ' ';
    for (int index = words.size() - 1; index >= 0; index--) {
      String plain = words.get(index).plain();
      if (!plain.isEmpty()) {
        continuations.computeIfAbsent(plain + following, start -> new ArrayList<>()).add(index);
        following = plain.charAt(0);
      }
    }
    return new Positions(occurrences, continuations);
  }

  int wordCount() {
    return words.size();
  }

  /** Returns one normalised word. */
  String wordAt(int index) {
    return words.get(index).plain();
  }

  private static int endOfWord(String text, int start) {
    int previous = text.codePointAt(start);
    int end = start + Character.charCount(previous);
    while (end < text.length()) {
      int next = text.codePointAt(end);
      if (!isMark(next)) {
        if (!isWordCharacter(next) || startsNewWord(previous, next)) {
          break;
        }
        previous = next;
      }
      end += Character.charCount(next);
    }
    return end;
  }

  private static boolean startsNewWord(int previous, int next) {
    return (Character.isLowerCase(previous) && Character.isUpperCase(next))
        || Character.isDigit(previous) != Character.isDigit(next)
        || Character.isIdeographic(previous)
        || Character.isIdeographic(next);
  }

  private static boolean isWordCharacter(int character) {
    return Character.isLetterOrDigit(character) && !isApostrophe(character);
  }

  private static boolean isApostrophe(int character) {
    return APOSTROPHES.indexOf(character) >= 0;
  }

  private static boolean isMark(int character) {
    int type = Character.getType(character);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }

  private static String normalise(String word) {
    for (int at = 0; at < word.length(); at++) {
      if (word.charAt(at) >= 128) {
        return SearchNormaliser.of(word).replace(" ", "");
      }
    }
    return word.toLowerCase(Locale.ROOT);
  }

  /** Returns the normalised words, joined by a space wherever the text separates them. */
  public String normalised() {
    return words.stream()
        .map(word -> (word.attached() ? "" : " ") + word.plain())
        .collect(Collectors.joining())
        .strip();
  }

  /** Where one normalised word occurs. */
  public List<Span> findWord(String word) {
    return find(word, word.length() >= SHORTEST_SPLIT_NAME);
  }

  /** Where these normalised words occur in this order, however they are separated. */
  public List<Span> findPhrase(List<String> phrase) {
    return phrase.size() == 1 ? findWord(phrase.get(0)) : find(String.join("", phrase), true);
  }

  /**
   * Where these normalised words occur as they should be or, failing that, as {@link GarbledWords}.
   */
  public List<Span> findEvenIfGarbled(List<String> phrase) {
    List<Span> exact = findPhrase(phrase);
    if (!exact.isEmpty()) {
      return exact;
    }
    if (garbled == null) {
      garbled = new GarbledWords(source);
    }
    return garbled.find(phrase).stream().map(at -> new Span(at.start(), at.end())).toList();
  }

  private List<Span> find(String key, boolean acrossSpaces) {
    List<Span> spans = new ArrayList<>();
    Positions known = positions();
    String plural = key + "s";
    for (int length = 1; length <= Math.min(plural.length(), longestWord); length++) {
      List<Integer> candidates =
          length < key.length()
              ? known.continuations().getOrDefault(key.substring(0, length + 1), List.of())
              : known.occurrences().getOrDefault(plural.substring(0, length), List.of());
      for (int first : candidates) {
        int last = lastWordOfMatch(key, first, acrossSpaces);
        if (last >= 0 && !isNegation(last + 1)) {
          spans.add(new Span(words.get(first).start(), words.get(last).end()));
        }
      }
    }
    spans.sort(Comparator.comparingInt(Span::start));
    return spans;
  }

  /** The index of the word that completes the key, or -1. */
  private int lastWordOfMatch(String key, int first, boolean acrossSpaces) {
    int matched = 0;
    for (int index = first; index < words.size(); index++) {
      Word word = words.get(index);
      if (index > first && !word.attached() && !acrossSpaces) {
        return -1;
      }
      if (!key.startsWith(word.plain(), matched)) {
        return isPlural(word.plain(), key, matched) ? index : -1;
      }
      matched += word.plain().length();
      if (matched == key.length()) {
        return index;
      }
    }
    return -1;
  }

  /** "The Smiths", or a possessive without its apostrophe. */
  private static boolean isPlural(String word, String key, int matched) {
    int remaining = key.length() - matched;
    return key.length() >= SHORTEST_PLURAL
        && word.length() == remaining + 1
        && word.endsWith("s")
        && word.regionMatches(0, key, matched, remaining);
  }

  /** The "t" of "don't", which does not name Don. */
  private boolean isNegation(int index) {
    return index < words.size()
        && words.get(index).attached()
        && words.get(index).plain().equals("t");
  }
}
