package org.candour.application.publication;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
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
  private static final int SHORTEST_PART_IN_ADDRESS = 5;
  private static final int SHORTEST_NAME_IN_WORD = 7;

  /** What makes a string a web address, an email address, a hashtag or a file name. */
  private static final Pattern ADDRESS_SIGN = Pattern.compile("[@#_]|\\w\\.[a-z]{2}");

  private static final Pattern UNBROKEN = Pattern.compile("\\S{7,}");

  /** The pairs that fonts draw as one glyph, for which a PDF may store any other character. */
  private static final Pattern LIGATURE = Pattern.compile("(?<=.)(?:tti|ff[il]|t[itf]|f[filt])");

  /** What is entered in place of a name, or beside one. */
  private static final Set<String> NOT_NAMES =
      Set.of(
          ("not known unknown unborn unnamed none baby child adult infant mother father mum dad"
                  + " partner aka nee also as formerly previously name")
              .split(" "));

  private final Map<List<String>, IdentifierKind> phrases = new LinkedHashMap<>();
  private final Set<String> joinedNames = new LinkedHashSet<>();
  private final Set<String> nameParts = new LinkedHashSet<>();
  private final Map<Pattern, IdentifierKind> patterns = new LinkedHashMap<>();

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
    DatePatterns.of(day).ifPresent(pattern -> patterns.put(pattern, kind));
  }

  private void addName(String name) {
    List<String> parts =
        PersonName.of(name).parts().stream()
            .filter(part -> !NOT_NAMES.contains(part) && !part.matches("\\d+"))
            .toList();
    nameParts.addAll(parts);
    parts.forEach(this::addWithLigatures);
    if (parts.size() > 1) {
      String first = parts.get(0);
      String last = parts.get(parts.size() - 1);
      // Also as in email addresses and file names: "samreed", "reedsam", "sreed".
      Stream.of(parts, List.of(first, last), List.of(last, first))
          .forEach(phrase -> phrases.put(phrase, IdentifierKind.NAME));
      Stream.of(String.join("", parts), first + last, last + first)
          .filter(joined -> joined.length() >= SHORTEST_NAME_IN_WORD)
          .forEach(joinedNames::add);
      if (last.length() > 3) {
        nameParts.add(first.charAt(0) + last);
      }
    }
  }

  private void addWithLigatures(String part) {
    Matcher pairs = LIGATURE.matcher(part);
    if (part.length() > 3 && pairs.find()) {
      String letters = pairs.replaceAll("(?-i:[^a-z .,])");
      patterns.put(
          Pattern.compile("(?<!\\p{L})(?=\\p{Lu}\\P{Lu})(?i:" + letters + ")(?!\\p{L})"),
          IdentifierKind.NAME);
    }
  }

  /** Returns the matches in order. Of those that overlap, only the longest is returned. */
  List<IdentifierMatch> in(TextBlock block) {
    List<IdentifierMatch> matches = new ArrayList<>();
    String text = block.text();
    int reached = 0;
    ApparentText apparent = new ApparentText(text);
    for (Hit seen : hits(apparent.text())) {
      Hit hit = new Hit(apparent.origin(seen.start()), apparent.origin(seen.end()), seen.kind());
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
          .filter(at -> !EverydayWords.isUse(part, text, at))
          .forEach(at -> hits.add(new Hit(at.start(), at.end(), IdentifierKind.NAME)));
    }
    patterns.forEach(
        (pattern, kind) ->
            pattern
                .matcher(text)
                .results()
                .forEach(at -> hits.add(new Hit(at.start(), at.end(), kind))));
    CAPITALISED
        .matcher(text)
        .results()
        .filter(word -> !EverydayWords.contains(word.group().toLowerCase(Locale.ROOT)))
        .filter(word -> isMisspelling(word.group()))
        .forEach(at -> hits.add(new Hit(at.start(), at.end(), IdentifierKind.SIMILAR_NAME)));
    BitSet found = new BitSet();
    hits.forEach(hit -> found.set(hit.start(), hit.end()));
    UNBROKEN
        .matcher(text)
        .results()
        .filter(unbroken -> found.get(unbroken.start(), unbroken.end()).isEmpty())
        .flatMap(this::joinedNames)
        .forEach(hits::add);
    hits.sort(
        Comparator.comparingInt(Hit::start)
            .thenComparing(Comparator.comparingInt(Hit::end).reversed())
            .thenComparing(Hit::kind));
    return hits;
  }

  /** Finds names that are run together with other letters, as in the address of a tribute page. */
  private Stream<Hit> joinedNames(MatchResult unbroken) {
    String letters = SearchNormaliser.of(unbroken.group());
    boolean named =
        joinedNames.stream().anyMatch(letters::contains)
            || (ADDRESS_SIGN.matcher(unbroken.group()).find()
                && nameParts.stream()
                    .filter(
                        part ->
                            part.length() >= SHORTEST_PART_IN_ADDRESS
                                && !EverydayWords.contains(part))
                    .anyMatch(letters::contains));
    return named
        ? Stream.of(new Hit(unbroken.start(), unbroken.end(), IdentifierKind.NAME))
        : Stream.empty();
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
