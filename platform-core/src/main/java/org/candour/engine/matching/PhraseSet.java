package org.candour.engine.matching;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Many phrases that are sought together. Searching a text costs about the same however many there
 * are, because only a phrase whose letters are in the text is passed to {@link
 * WordIndex#findPhrase}.
 */
public final class PhraseSet {
  private record Phrase(String text, String letters) {}

  /** In order of their letters, so that those with the same beginning are neighbours. */
  private final List<Phrase> phrases;

  /** Takes phrases of normalised words, with one space between each word and the next. */
  public PhraseSet(Collection<String> phrases) {
    this.phrases =
        phrases.stream()
            .map(phrase -> new Phrase(phrase, phrase.replace(" ", "")))
            .sorted(Comparator.comparing(Phrase::letters))
            .toList();
  }

  /** Returns the phrases that a text has. */
  public Set<String> foundIn(WordIndex text) {
    Set<String> found = new HashSet<>();
    for (int word = 0; word < text.wordCount(); word++) {
      addSpeltFrom(text, word, found);
    }
    found.removeIf(phrase -> text.findPhrase(List.of(phrase.split(" "))).isEmpty());
    return found;
  }

  /** Adds each phrase whose letters the text has from one word on. */
  private void addSpeltFrom(WordIndex text, int firstWord, Set<String> found) {
    int from = 0;
    int to = phrases.size();
    int matched = 0;
    for (int word = firstWord; word < text.wordCount() && from < to; word++) {
      String letters = text.wordAt(word);
      for (int at = 0; at < letters.length() && from < to; at++) {
        from = firstWithLetterFrom(letters.charAt(at), matched, from, to);
        to = firstWithLetterFrom(letters.charAt(at) + 1, matched, from, to);
        matched++;
        while (from < to && phrases.get(from).letters().length() == matched) {
          found.add(phrases.get(from++).text());
        }
      }
    }
  }

  /** Searches a range of phrases that are the same before a position. */
  private int firstWithLetterFrom(int letter, int position, int from, int to) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      String letters = phrases.get(middle).letters();
      if (position >= letters.length() || letters.charAt(position) < letter) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
