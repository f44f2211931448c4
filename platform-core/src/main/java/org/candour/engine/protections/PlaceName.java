package org.candour.engine.protections;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.matching.EverydayWords;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.matching.WordIndex;
import org.candour.engine.matching.WordIndex.Span;

/**
 * A distinctive word of a hidden address, such as the "quillon" of "9 Quillon Mews".
 *
 * <p>A hidden address has a phrase for its street, a phrase for its postcode and a phrase for each
 * distinctive word. The business unit allows each phrase separately. A word is not distinctive if
 * {@code PlacePhrases} knows it as an everyday word, or if it is in the name of one of the case's
 * people. {@code PlaceMentions} says when a phrase of only everyday words counts.
 *
 * @param places the phrases of the address that have it, each of which is withheld or allowed as a
 *     whole
 */
public record PlaceName(String word, Set<String> places) {
  private static final Pattern AFTER_TITLE = Pattern.compile("\\b(?:Mrs?|Ms|Miss|Mx|Dr)\\.? \\z");
  private static final int LONGEST_TITLE = 7;

  public PlaceName {
    places = Set.copyOf(places);
  }

  static Set<PlaceName> of(String address, Set<String> places) {
    return PlacePhrases.distinctiveWordsOf(address).stream()
        .map(
            word ->
                new PlaceName(
                    word,
                    places.stream()
                        .filter(place -> List.of(place.split(" ")).contains(word))
                        .collect(Collectors.toSet())))
        .collect(Collectors.toSet());
  }

  /** Returns the same word, to be found within these phrases too. */
  PlaceName alsoWithin(Set<String> phrases) {
    return new PlaceName(
        word,
        places.stream().filter(place -> !phrases.contains(place)).collect(Collectors.toSet()));
  }

  /** Returns where a text uses the word by itself as the name of a place. */
  Stream<Span> in(String text, WordIndex index) {
    List<Span> uses = index.findWord(word);
    if (uses.isEmpty()) {
      return Stream.empty();
    }
    BitSet whole = new BitSet();
    places.stream()
        .flatMap(place -> index.findPhrase(List.of(place.split(" "))).stream())
        .forEach(place -> whole.set(place.start(), place.end()));
    return uses.stream()
        .filter(use -> !whole.get(use.start()))
        .filter(use -> !EverydayWords.isInDoubt(text, use.start(), use.end()))
        .filter(use -> !namesPerson(text, use));
  }

  private static boolean namesPerson(String text, Span use) {
    return AFTER_TITLE
        .matcher(text.substring(Math.max(0, use.start() - LONGEST_TITLE), use.start()))
        .find();
  }
}
