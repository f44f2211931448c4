package org.candour.application.common.words;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.candour.engine.matching.PlacePhrases;

/**
 * What a case's personal values must have if the case is worth reading. A case that has the clues
 * may still not match, so the caller must check it.
 *
 * <p>A <em>detail</em> is a value that is not a table. People's names, births and addresses are all
 * details, so a chronology that mentions them is no clue.
 */
public final class Clues {
  /** A case needs all the keys of any one of these. */
  private final List<long[]> alternatives;

  private final boolean includesTables;

  private Clues(Stream<LongStream> alternatives, boolean includesTables) {
    this.alternatives = alternatives.map(LongStream::toArray).toList();
    this.includesTables = includesTables;
  }

  /** Words that begin with each of these terms, or with the terms run together, in any value. */
  public static Clues toText(List<String> terms) {
    return toAnyText(List.of(terms));
  }

  /** The same for the terms of any one of these phrases. */
  public static Clues toAnyText(Collection<List<String>> phrases) {
    return new Clues(phrases.stream().flatMap(terms -> beginnings(terms, WordKeys.LONG)), true);
  }

  /** The same for the terms of any one of these names or dates, in the details. */
  public static Clues toDetails(Collection<List<String>> groups) {
    return new Clues(groups.stream().flatMap(terms -> beginnings(terms, WordKeys.LONGEST)), false);
  }

  /** This date, in the details. */
  public static Clues toDay(LocalDate day) {
    return toDetails(List.of(List.of(day.toString())));
  }

  /** Any one of these whole words, in the details. */
  public static Clues toAnyWord(Collection<String> words) {
    return new Clues(words.stream().map(WordKeys::ofWord), false);
  }

  /** The same house as any one of these addresses, in the details. */
  public static Clues toHouses(Collection<String> addresses) {
    return new Clues(
        addresses.stream()
            .flatMap(address -> PlacePhrases.signsOfHouse(address).stream())
            .distinct()
            .map(phrases -> phrases.stream().flatMapToLong(Clues::phrase)),
        false);
  }

  private static Stream<LongStream> beginnings(List<String> terms, int longest) {
    return Stream.of(
        terms.stream().flatMapToLong(term -> WordKeys.ofBeginning(term, longest)),
        WordKeys.ofBeginning(String.join("", terms), longest));
  }

  private static LongStream phrase(List<String> words) {
    return LongStream.concat(
        words.stream().flatMapToLong(WordKeys::ofWord),
        WordKeys.ofBeginning(String.join("", words), WordKeys.LONGEST));
  }

  /** Whether no case could have them. */
  public boolean isEmpty() {
    return alternatives.isEmpty();
  }

  /** Returns false only if the values of these filters, taken together, lack the clues. */
  public boolean mayBeIn(List<WordFilter> filters) {
    for (long[] keys : alternatives) {
      int found = 0;
      while (found < keys.length && mayBeIn(filters, keys[found])) {
        found++;
      }
      if (found == keys.length) {
        return true;
      }
    }
    return false;
  }

  private boolean mayBeIn(List<WordFilter> filters, long key) {
    for (WordFilter filter : filters) {
      if (filter.mayHave(key) || (includesTables && filter.mayHave(WordKeys.inTable(key)))) {
        return true;
      }
    }
    return false;
  }
}
