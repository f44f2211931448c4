package org.candour.application.publication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.subjectaccess.PersonName;
import org.candour.application.subjectaccess.WordIndex;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.time.PartialDate;

/** Finds a case's identifiers in text. It prefers a false alarm to a miss. */
final class IdentifierSearch {
  private static final int CONTEXT = 40;
  private static final int SHORTEST_MISSPELT = 6;
  private static final Pattern CAPITALISED = Pattern.compile("\\p{Lu}\\p{L}{4,40}");
  private static final Pattern NUMBER_NEARBY =
      Pattern.compile("(?is).*(\\d\\w{0,2}( of)? may|may \\d).*");

  /** Names that are also everyday words. Alone, they count only with a capital letter. */
  private static final Set<String> EVERYDAY_WORDS =
      Set.of(
          ("will may mark hope grace faith joy rose page green brown white black young long little"
                  + " day ward hall wood bell cook king price case lane bill frank miles summer"
                  + " best good strong short close house field home read love he do an so")
              .split(" "));

  /** What is entered in place of a name, or beside one. */
  private static final Set<String> NOT_NAMES =
      Set.of(
          ("not known unknown unborn unnamed none baby child adult infant mother father mum dad"
                  + " partner aka nee also as formerly previously name")
              .split(" "));

  private final Map<List<String>, IdentifierKind> phrases = new LinkedHashMap<>();
  private final Set<String> nameParts = new LinkedHashSet<>();
  private final Map<Pattern, IdentifierKind> dates = new LinkedHashMap<>();

  private record Hit(int start, int end, IdentifierKind kind) {}

  IdentifierSearch(CaseIdentifiers identifiers) {
    identifiers.names().forEach(this::addName);
    identifiers.addresses().stream()
        .flatMap(address -> PlacePhrases.ofAddress(address).stream())
        .forEach(phrase -> phrases.putIfAbsent(phrase, IdentifierKind.ADDRESS));
    identifiers.schools().stream()
        .flatMap(school -> PlacePhrases.ofSchool(school).stream())
        .forEach(phrase -> phrases.putIfAbsent(phrase, IdentifierKind.SCHOOL));
    identifiers.references().stream()
        .map(SearchNormaliser::terms)
        .filter(words -> String.join("", words).matches(".*\\d{4}.*"))
        .forEach(phrase -> phrases.put(phrase, IdentifierKind.REFERENCE));
    identifiers.births().forEach(day -> addDate(day, IdentifierKind.BIRTH_DATE));
    identifiers.deaths().forEach(day -> addDate(day, IdentifierKind.DEATH_DATE));
  }

  private void addDate(PartialDate day, IdentifierKind kind) {
    DatePatterns.of(day).ifPresent(pattern -> dates.put(pattern, kind));
  }

  private void addName(String name) {
    List<String> parts =
        PersonName.of(name).parts().stream()
            .filter(part -> !NOT_NAMES.contains(part) && !part.matches("\\d+"))
            .toList();
    nameParts.addAll(parts);
    if (parts.size() > 1) {
      String first = parts.get(0);
      String last = parts.get(parts.size() - 1);
      // Also as in email addresses and file names: "samreed", "reedsam", "sreed".
      Stream.of(parts, List.of(first, last), List.of(last, first))
          .forEach(phrase -> phrases.put(phrase, IdentifierKind.NAME));
      if (last.length() > 3) {
        nameParts.add(first.charAt(0) + last);
      }
    }
  }

  /** Returns the matches in order. Of those that overlap, only the longest is returned. */
  List<IdentifierMatch> in(TextBlock block) {
    List<IdentifierMatch> matches = new ArrayList<>();
    String text = block.text();
    int reached = 0;
    for (Hit hit : hits(text)) {
      Optional<TextLocation> location = block.locationOf(hit.start(), hit.end());
      if (hit.start() >= reached && location.isPresent()) {
        reached = hit.end();
        matches.add(
            new IdentifierMatch(
                hit.kind(),
                location.get(),
                block.page(),
                excerpt(text, hit.start() - CONTEXT, hit.start()).stripLeading(),
                excerpt(text, hit.start(), hit.end()),
                excerpt(text, hit.end(), hit.end() + CONTEXT).stripTrailing()));
      }
    }
    return matches;
  }

  private List<Hit> hits(String text) {
    WordIndex words = new WordIndex(text);
    List<Hit> hits = new ArrayList<>();
    phrases.forEach(
        (phrase, kind) ->
            words.findPhrase(phrase).forEach(at -> hits.add(new Hit(at.start(), at.end(), kind))));
    for (String part : nameParts) {
      words.findWord(part).stream()
          .filter(at -> !isEverydayUse(part, text, at))
          .forEach(at -> hits.add(new Hit(at.start(), at.end(), IdentifierKind.NAME)));
    }
    dates.forEach(
        (pattern, kind) ->
            pattern
                .matcher(text)
                .results()
                .forEach(at -> hits.add(new Hit(at.start(), at.end(), kind))));
    CAPITALISED
        .matcher(text)
        .results()
        .filter(word -> isMisspelling(word.group()))
        .forEach(at -> hits.add(new Hit(at.start(), at.end(), IdentifierKind.SIMILAR_NAME)));
    hits.sort(
        Comparator.comparingInt(Hit::start)
            .thenComparing(Comparator.comparingInt(Hit::end).reversed())
            .thenComparing(Hit::kind));
    return hits;
  }

  private static boolean isEverydayUse(String part, String text, WordIndex.Span at) {
    return EVERYDAY_WORDS.contains(part)
        && (Character.isLowerCase(text.charAt(at.start()))
            || (part.equals("may")
                && NUMBER_NEARBY.matcher(excerpt(text, at.start() - 7, at.end() + 2)).matches()));
  }

  private boolean isMisspelling(String word) {
    char initial = Character.toLowerCase(word.charAt(0));
    return nameParts.stream()
        .filter(part -> part.length() >= SHORTEST_MISSPELT && part.charAt(0) == initial)
        .filter(part -> Math.abs(part.length() - word.length()) <= 1)
        .anyMatch(part -> SearchNormaliser.matchesFuzzily(word, List.of(part)));
  }

  private static String excerpt(String text, int start, int end) {
    return text.substring(Math.max(0, start), Math.min(text.length(), end))
        .replaceAll("[\\s\\p{Cc}\\p{Cs}]+", " ");
  }
}
