package org.candour.application.common.identifiers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.time.PartialDate;
import org.candour.engine.matching.EverydayWords;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.matching.WordIndex;

/**
 * Finds the details that single out a case among all of a partnership's: full names, house numbers
 * with their street, postcodes, reference numbers, and dates that are given as a birth or death. A
 * first name or a bare date would match some case in any text.
 *
 * <p>The details are parsed once, so one search can be used for many texts.
 */
public final class DistinctiveSearch {
  /** A name of two or more parts, with the ways to write it. */
  private record Name(
      String first, String last, List<List<String>> ways, List<FullerName> fuller) {}

  private record Phrase(List<String> words, IdentifierKind kind) {}

  private final CaseIdentifiers identifiers;
  private final List<Name> names;
  private final List<Phrase> phrases;

  public DistinctiveSearch(CaseIdentifiers identifiers) {
    this.identifiers = identifiers;
    names = identifiers.names().stream().flatMap(name -> parse(name).stream()).toList();
    phrases =
        Stream.concat(
                identifiers.addresses().stream()
                    .flatMap(address -> PlacePhrases.ofOneHouse(address).stream())
                    .map(words -> new Phrase(words, IdentifierKind.ADDRESS)),
                IdentifierSearch.referencesOf(identifiers)
                    .map(words -> new Phrase(words, IdentifierKind.REFERENCE)))
            .toList();
  }

  /** Returns every hit, including those that overlap. */
  public List<Hit> in(IndexedText text) {
    List<Hit> hits = new ArrayList<>();
    for (Name name : names) {
      addFullName(name, text, hits);
    }
    for (Phrase phrase : phrases) {
      for (WordIndex.Span at : text.words.findPhrase(phrase.words())) {
        hits.add(new Hit(at.start(), at.end(), phrase.kind()));
      }
    }
    if (!text.lifeEvents.isEmpty()) {
      identifiers.births().forEach(day -> hits.addAll(date(day, IdentifierKind.BIRTH_DATE, text)));
      identifiers.deaths().forEach(day -> hits.addAll(date(day, IdentifierKind.DEATH_DATE, text)));
    }
    return hits.isEmpty() && !text.hasGarbledWords()
        ? List.of()
        : Stream.concat(text.asStored(hits).stream(), garbledNames(text)).toList();
  }

  /** Returns phrases of which a {@linkplain #isPlain plain} text needs one to have any hit. */
  Stream<String> clues() {
    return Stream.of(
            names.stream().flatMap(name -> name.ways().stream()),
            names.stream()
                .flatMap(name -> name.fuller().stream())
                .map(ends -> List.of(ends.last())),
            phrases.stream().map(Phrase::words))
        .flatMap(some -> some)
        .map(words -> String.join(" ", words));
  }

  /** Whether a text has no garbled word, web address or date of a birth or death. */
  static boolean isPlain(IndexedText text) {
    return !text.hasGarbledWords() && text.addresses.isEmpty() && text.lifeEvents.isEmpty();
  }

  private Stream<Hit> garbledNames(IndexedText text) {
    return names.stream()
        .flatMap(name -> name.ways().stream())
        .flatMap(words -> text.garbled(words, IdentifierKind.NAME));
  }

  private static Optional<Name> parse(String name) {
    List<String> parts = PersonName.partsOf(name);
    if (parts.size() < 2) {
      return Optional.empty();
    }
    List<FullerName> fuller = firstAndLast(name, parts).toList();
    List<List<String>> ways =
        Stream.of(
                Stream.of(PersonName.sought(name).words(), parts, parts.subList(0, 2)),
                fuller.stream().map(ends -> List.of(ends.first(), ends.last())),
                fuller.stream().map(ends -> List.of(ends.last(), ends.first())))
            .flatMap(some -> some)
            .distinct()
            .toList();
    return Optional.of(new Name(parts.get(0), parts.get(parts.size() - 1), ways, fuller));
  }

  /** Either half of a double-barrelled surname may be used alone. */
  private static Stream<FullerName> firstAndLast(String name, List<String> parts) {
    List<String> spoken = PersonName.inSpokenOrder(name);
    Stream<FullerName> recorded =
        Stream.of(parts, spoken)
            .filter(order -> order.size() > 1)
            .map(order -> new FullerName(order.get(0), order.get(order.size() - 1)));
    boolean doubleBarrelled =
        spoken.size() > 2
            && Stream.of(name.split("[ ,]"))
                .anyMatch(
                    word ->
                        word.contains("-")
                            && SearchNormaliser.terms(word)
                                .equals(spoken.subList(spoken.size() - 2, spoken.size())));
    return Stream.concat(
            recorded,
            doubleBarrelled
                ? Stream.of(new FullerName(spoken.get(0), spoken.get(spoken.size() - 2)))
                : Stream.empty())
        .distinct();
  }

  private static void addFullName(Name name, IndexedText text, List<Hit> hits) {
    for (List<String> words : name.ways()) {
      for (WordIndex.Span at : text.words.findPhrase(words)) {
        if (!EverydayWords.isUse(List.of(name.first(), name.last()), text.text, at)) {
          hits.add(new Hit(at.start(), at.end(), IdentifierKind.NAME));
        }
      }
    }
    for (FullerName ends : name.fuller()) {
      hits.addAll(ends.in(text));
    }
    for (IndexedText.Part address : text.addresses) {
      String joined = name.first() + name.last();
      if (joined.length() >= IdentifierSearch.SHORTEST_NAME_IN_WORD
          && address.text().contains(joined)) {
        hits.add(new Hit(address.start(), address.end(), IdentifierKind.NAME));
      }
    }
  }

  private static List<Hit> date(PartialDate day, IdentifierKind kind, IndexedText text) {
    String year = Integer.toString(day.first().getYear()).substring(2);
    List<IndexedText.Part> candidates =
        text.lifeEvents.stream()
            .filter(event -> day.whole() && event.text().contains(year))
            .toList();
    if (candidates.isEmpty()) {
      return List.of();
    }
    Pattern pattern = DatePatterns.ofDay(day.first());
    return candidates.stream()
        .flatMap(
            event ->
                pattern
                    .matcher(event.text())
                    .results()
                    .filter(at -> at.group().contains(year))
                    .map(at -> new Hit(event.start() + at.start(), event.start() + at.end(), kind)))
        .toList();
  }
}
