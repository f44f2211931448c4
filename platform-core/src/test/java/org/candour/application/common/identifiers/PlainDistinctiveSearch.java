package org.candour.application.common.identifiers;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.time.PartialDate;
import org.candour.engine.matching.EverydayWords;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.matching.WordIndex;

/** The plain, slow form of {@link DistinctiveSearch}, which parses each detail for each text. */
record PlainDistinctiveSearch(CaseIdentifiers identifiers) {
  /** Returns every hit, including those that overlap. */
  List<Hit> in(IndexedText text) {
    List<Hit> hits = new ArrayList<>();
    identifiers.names().stream().flatMap(name -> fullName(name, text)).forEach(hits::add);
    identifiers.addresses().stream()
        .flatMap(address -> PlacePhrases.ofOneHouse(address).stream())
        .flatMap(words -> phrase(words, IdentifierKind.ADDRESS, text))
        .forEach(hits::add);
    IdentifierSearch.referencesOf(identifiers)
        .flatMap(words -> phrase(words, IdentifierKind.REFERENCE, text))
        .forEach(hits::add);
    identifiers.births().forEach(day -> hits.addAll(date(day, IdentifierKind.BIRTH_DATE, text)));
    identifiers.deaths().forEach(day -> hits.addAll(date(day, IdentifierKind.DEATH_DATE, text)));
    return Stream.concat(text.asStored(hits).stream(), garbledNames(text)).toList();
  }

  private Stream<Hit> garbledNames(IndexedText text) {
    return text.hasGarbledWords()
        ? identifiers.names().stream()
            .flatMap(name -> waysToWrite(name, PersonName.partsOf(name)))
            .flatMap(words -> text.garbled(words, IdentifierKind.NAME))
        : Stream.empty();
  }

  private static Stream<List<String>> waysToWrite(String name, List<String> parts) {
    if (parts.size() < 2) {
      return Stream.empty();
    }
    return Stream.of(
            Stream.of(PersonName.sought(name).words(), parts, parts.subList(0, 2)),
            firstAndLast(name, parts).map(ends -> List.of(ends.first(), ends.last())),
            firstAndLast(name, parts).map(ends -> List.of(ends.last(), ends.first())))
        .flatMap(ways -> ways)
        .distinct();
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

  private static Stream<Hit> phrase(List<String> words, IdentifierKind kind, IndexedText text) {
    return text.words.findPhrase(words).stream().map(at -> new Hit(at.start(), at.end(), kind));
  }

  private static Stream<Hit> fullName(String name, IndexedText text) {
    List<String> parts = PersonName.partsOf(name);
    if (parts.size() < 2) {
      return Stream.empty();
    }
    String first = parts.get(0);
    String last = parts.get(parts.size() - 1);

    Stream<Hit> written =
        waysToWrite(name, parts)
            .flatMap(words -> phrase(words, IdentifierKind.NAME, text))
            .filter(
                hit ->
                    !EverydayWords.isUse(
                        List.of(first, last),
                        text.text,
                        new WordIndex.Span(hit.start(), hit.end())));
    String joined = first + last;
    Stream<Hit> fuller = firstAndLast(name, parts).flatMap(ends -> ends.in(text).stream());
    return Stream.concat(
        Stream.concat(written, fuller),
        text.addresses.stream()
            .filter(
                address ->
                    joined.length() >= IdentifierSearch.SHORTEST_NAME_IN_WORD
                        && address.text().contains(joined))
            .map(address -> new Hit(address.start(), address.end(), IdentifierKind.NAME)));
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
