package org.candour.application.common.identifiers;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.engine.matching.WordIndex;

/**
 * A name, normalised for matching.
 *
 * @param words without case, accents, apostrophes and a leading title
 */
public record PersonName(List<String> words) {
  private static final Set<String> TITLES =
      Set.of("mr", "mrs", "ms", "miss", "mx", "dr", "prof", "rev", "cllr");
  private static final Set<String> PARTICLES = Set.of("the", "of", "and", "de", "der", "von");

  /** Reviews use pseudonyms such as "Child Aspen". */
  private static final Set<String> PSEUDONYM_PREFIXES = Set.of("child", "baby", "adult");

  public static PersonName of(String typed) {
    List<String> words = SearchNormaliser.terms(typed.replace('.', ' '));
    boolean titled = words.size() > 1 && TITLES.contains(words.get(0));
    return new PersonName(titled ? words.subList(1, words.size()) : words);
  }

  /** Whether there is enough of it to match: at least two letters or digits in a row. */
  public boolean isUsable() {
    return words.stream().anyMatch(word -> word.length() > 1);
  }

  /** The words that identify the person by themselves: no initials, no "de". */
  public List<String> parts() {
    boolean pseudonym = words.size() > 1 && PSEUDONYM_PREFIXES.contains(words.get(0));
    return words.stream()
        .skip(pseudonym ? 1 : 0)
        .filter(word -> word.length() > 1 && !PARTICLES.contains(word))
        .toList();
  }

  /** Whether this is the same name, in any order. */
  public boolean isSameAs(PersonName other) {
    return Set.copyOf(words).equals(Set.copyOf(other.words));
  }

  /** The first occurrence of the whole name or, failing that, of all its parts in any order. */
  public Optional<WordIndex.Span> findIn(WordIndex text) {
    List<WordIndex.Span> whole = text.findPhrase(words);
    if (!whole.isEmpty()) {
      return Optional.of(whole.get(0));
    }
    List<String> parts = parts();
    return !parts.isEmpty() && parts.stream().allMatch(part -> !text.findWord(part).isEmpty())
        ? Optional.of(text.findWord(parts.get(0)).get(0))
        : Optional.empty();
  }
}
