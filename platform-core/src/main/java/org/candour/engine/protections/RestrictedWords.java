package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Placeholders;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Markup;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.matching.ApparentText;
import org.candour.engine.matching.PhraseSet;
import org.candour.engine.matching.PlaceMentions;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.matching.WordIndex;
import org.candour.engine.matching.WordIndex.Span;

/**
 * Restricted sentences and unsafe addresses, normalised. They are found with the {@link WordIndex}
 * that finds names, so whatever their case, spacing and punctuation. A paraphrase is not found.
 *
 * @param places the phrases of the addresses, which count however short they are, as {@link
 *     PlaceMentions} finds them
 * @param names their distinctive words, which count where they are written as a name
 * @param localities their other lines, such as a town, which count only in a sentence with a place
 */
public record RestrictedWords(
    Set<String> sentences, Set<String> places, Set<PlaceName> names, Set<String> localities) {
  public static final RestrictedWords NONE = new RestrictedWords(Set.of(), Set.of(), Set.of());

  /**
   * What is shown in their place. It does not say which kind, since that would reveal a warning.
   */
  public static final String MARKER = "[Withheld: restricted]";

  /** What to do about text that is refused for quoting them. */
  public static final String REMEDY =
      "Remove these words, or ask for the restriction to be lifted.";

  /**
   * A shorter sentence occurs by coincidence, so it counts only at the edge of a quotation or
   * beside a longer one.
   */
  static final int FEWEST_WORDS = 3;

  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+|\\R");
  private static final String BETWEEN_SENTENCES = ".!? \r\n";
  private static final List<String> OPENINGS = List.of("“", "‘", "\"", MARKER, Value.Erased.MARKER);
  private static final List<String> CLOSINGS = List.of("”", "\"", MARKER, Value.Erased.MARKER);
  private static final String MARKER_WORDS = normalise(MARKER + Value.Erased.MARKER);

  public RestrictedWords {
    sentences = Set.copyOf(sentences);
    places = Set.copyOf(places);
    names = Set.copyOf(names);
    localities = Set.copyOf(localities);
  }

  /** Creates them without any distinctive words. */
  public RestrictedWords(Set<String> sentences, Set<String> places, Set<String> localities) {
    this(sentences, places, Set.of(), localities);
  }

  /**
   * Splits a text into its sentences.
   *
   * @param open texts whose sentences anyone may repeat
   */
  public static RestrictedWords of(String text, List<WordIndex> open) {
    return new RestrictedWords(
        SENTENCE_END
            .splitAsStream(text)
            .map(RestrictedWords::normalise)
            .filter(sentence -> !MARKER_WORDS.contains(sentence))
            .filter(
                sentence ->
                    open.stream().allMatch(index -> index.findPhrase(words(sentence)).isEmpty()))
            .collect(Collectors.toSet()),
        Set.of(),
        Set.of());
  }

  /** Returns the phrases of an address. One without a street or postcode counts as a sentence. */
  public static RestrictedWords ofAddress(String address) {
    Set<String> places = placesIn(address);
    return places.isEmpty()
        ? new RestrictedWords(Set.of(), of(address, List.of()).distinctive().sentences, Set.of())
        : new RestrictedWords(
            Set.of(),
            places,
            PlaceName.of(address, places),
            PlacePhrases.linesOf(address).stream()
                .map(line -> String.join(" ", line))
                .collect(Collectors.toSet()));
  }

  private static Set<String> placesIn(String address) {
    return Stream.of(
            PlacePhrases.ofAddress(address),
            PlacePhrases.ofOneHouse(address),
            PlacePhrases.ofNumberAndName(address))
        .flatMap(Set::stream)
        .filter(phrase -> !phrase.stream().allMatch(Placeholders::isPlaceholder))
        .map(phrase -> String.join(" ", phrase))
        .filter(place -> !MARKER_WORDS.contains(place))
        .collect(Collectors.toSet());
  }

  public static RestrictedWords union(Stream<RestrictedWords> all) {
    List<RestrictedWords> parts = all.toList();
    if (parts.size() == 1) {
      return parts.get(0);
    }
    return new RestrictedWords(
        joined(parts, RestrictedWords::sentences),
        joined(parts, RestrictedWords::places),
        joined(parts, RestrictedWords::names),
        joined(parts, RestrictedWords::localities));
  }

  private static <T> Set<T> joined(
      List<RestrictedWords> parts, Function<RestrictedWords, Set<T>> kind) {
    return parts.stream().map(kind).flatMap(Set::stream).collect(Collectors.toSet());
  }

  public static boolean hasText(List<JournalEntry> entries) {
    return entries.stream().anyMatch(entry -> !AnswerText.in(entry).isEmpty());
  }

  /** Returns a test of whether these entries hold any sentence or place of one of these sets. */
  public static Predicate<RestrictedWords> repeatedIn(
      List<JournalEntry> entries, List<RestrictedWords> sets) {
    WordIndex index =
        new WordIndex(
            new ApparentText(
                    entries.stream()
                        .flatMap(entry -> AnswerText.in(entry).stream())
                        .map(AnswerText::text)
                        .collect(Collectors.joining("\n")))
                .text());
    Set<String> found =
        new PhraseSet(sets.stream().flatMap(RestrictedWords::phrases).toList()).foundIn(index);
    return sought -> sought.phrases().anyMatch(found::contains);
  }

  /** Returns the texts of some answers of an entry. */
  public static List<String> textsOf(JournalEntry entry, Predicate<String> fields) {
    return AnswerText.in(entry).stream()
        .filter(text -> fields.test(text.answer().field()))
        .map(AnswerText::text)
        .toList();
  }

  public boolean isEmpty() {
    return sentences.isEmpty() && places.isEmpty() && names.isEmpty();
  }

  /** Returns every sentence, place and distinctive word. */
  Stream<String> phrases() {
    return Stream.of(sentences.stream(), places.stream(), names.stream().map(PlaceName::word))
        .flatMap(phrases -> phrases);
  }

  /**
   * Whether some words are only a street or a distinctive word, and so point to no one house. The
   * business unit may allow those.
   */
  public boolean isPartOfAddress(String words) {
    return PlacePhrases.isStreet(words) || hasName(normalise(words));
  }

  private boolean hasName(String word) {
    return names.stream().anyMatch(name -> name.word().equals(word));
  }

  /** Returns them without the distinctive words that are among some others. */
  RestrictedWords withoutNames(Set<String> words) {
    return new RestrictedWords(
        sentences,
        places,
        names.stream().filter(name -> !words.contains(name.word())).collect(Collectors.toSet()),
        localities);
  }

  public boolean contains(String sentenceOrPlace) {
    return sentences.contains(sentenceOrPlace)
        || places.contains(sentenceOrPlace)
        || hasName(sentenceOrPlace);
  }

  public RestrictedWords only(Predicate<String> wanted) {
    return new RestrictedWords(
        sentences.stream().filter(wanted).collect(Collectors.toSet()),
        places.stream().filter(wanted).collect(Collectors.toSet()),
        names.stream().filter(name -> wanted.test(name.word())).collect(Collectors.toSet()),
        localities);
  }

  /** Returns them with no sentences but these. It is quick however many sentences are left out. */
  RestrictedWords withSentencesAmong(Set<String> wanted) {
    return new RestrictedWords(
        wanted.stream().filter(sentences::contains).collect(Collectors.toSet()),
        places,
        names,
        localities);
  }

  /** Returns those that are not in a text. */
  public RestrictedWords notIn(String text) {
    WordIndex index = new WordIndex(new ApparentText(text).text());
    return only(phrase -> index.findPhrase(words(phrase)).isEmpty());
  }

  public RestrictedWords onlyAddresses() {
    return new RestrictedWords(Set.of(), places, names, localities);
  }

  public RestrictedWords withoutAddresses() {
    return new RestrictedWords(sentences, Set.of(), Set.of());
  }

  /**
   * Returns those that can be sought in text that is not about their case: a long sentence, and a
   * house number or postcode.
   */
  public RestrictedWords distinctive() {
    return only(
        text ->
            words(text).size() > FEWEST_WORDS
                || (places.contains(text) && text.chars().anyMatch(Character::isDigit)));
  }

  /** Returns the houses, postcodes and streets of {@link #acrossCases}, without single words. */
  public RestrictedWords placesAcrossCases() {
    return new RestrictedWords(Set.of(), acrossCases().places, localities);
  }

  /**
   * Returns those that are sought in shared text that may be about any case: the {@link
   * #distinctive} ones, each street that is not made of everyday words, and each distinctive word.
   * Any other place, such as "The Refuge", is sought by its words where they are written as a name.
   * The search across cases takes these from each case's cached identifiers.
   */
  public RestrictedWords acrossCases() {
    RestrictedWords distinctive = distinctive();
    Set<String> whole = new HashSet<>(distinctive.places);
    Set<String> byWord = new HashSet<>();
    for (String place : places) {
      if (!whole.contains(place) && !PlacePhrases.isEveryday(words(place))) {
        (PlacePhrases.isStreet(place) ? whole : byWord).add(place);
      }
    }
    return new RestrictedWords(
        distinctive.sentences,
        whole,
        Stream.concat(
                names.stream().map(name -> name.alsoWithin(byWord)),
                byWord.stream()
                    .filter(place -> words(place).size() == 1)
                    .map(house -> new PlaceName(house, Set.of())))
            .collect(Collectors.toSet()),
        localities);
  }

  /** Returns where they are in the stored form of a text, in order. */
  public List<Span> in(ApparentText apparent, WordIndex index) {
    if (isEmpty()) {
      return List.of();
    }
    BitSet found = new BitSet();
    List<Span> doubtful = new ArrayList<>();
    for (String sentence : sentences) {
      List<String> phrase = words(sentence);
      for (Span span : index.findPhrase(phrase)) {
        if (phrase.size() < FEWEST_WORDS) {
          doubtful.add(span);
        } else {
          found.set(span.start(), span.end());
        }
      }
    }
    // A short sentence is found only once its neighbour has been, so look in both directions.
    doubtful.sort(Comparator.comparingInt(Span::start));
    for (int pass = 0; pass < 2; pass++) {
      for (Span span : doubtful) {
        if (isAtEdge(span, apparent.text(), found)) {
          found.set(span.start(), span.end());
        }
      }
      Collections.reverse(doubtful);
    }
    addressesIn(apparent.text(), index).forEach(span -> found.set(span.start(), span.end()));
    return runs(found).stream()
        .map(span -> new Span(apparent.origin(span.start()), apparent.origin(span.end())))
        .toList();
  }

  private Stream<Span> addressesIn(String text, WordIndex index) {
    PlaceMentions mentions = new PlaceMentions(text, index);
    Supplier<Stream<List<String>>> lines = () -> localities.stream().map(RestrictedWords::words);
    List<Span> found =
        Stream.concat(
                places.stream().flatMap(place -> mentions.of(words(place), lines).stream()),
                names.stream().flatMap(name -> name.in(text, index)))
            .toList();
    return found.isEmpty()
        ? Stream.empty()
        : Stream.concat(
            found.stream(),
            localities.stream()
                .flatMap(line -> index.findPhrase(words(line)).stream())
                .filter(
                    line ->
                        found.stream().anyMatch(place -> mentions.areInOneSentence(place, line))));
  }

  private static boolean isAtEdge(Span span, String text, BitSet found) {
    int before = skipGap(text, span.start() - 1, -1);
    int after = skipGap(text, span.end(), 1);
    boolean follows =
        (before >= 0 && found.get(before))
            || OPENINGS.stream()
                .anyMatch(mark -> text.startsWith(mark, before + 1 - mark.length()));
    boolean endsSentence =
        after == text.length()
            || text.charAt(span.end()) != ' '
            || !Character.isLowerCase(text.charAt(after));
    return (follows && endsSentence)
        || found.get(after)
        || CLOSINGS.stream().anyMatch(mark -> text.startsWith(mark, after));
  }

  private static int skipGap(String text, int from, int step) {
    int position = from;
    while (position >= 0
        && position < text.length()
        && BETWEEN_SENTENCES.indexOf(text.charAt(position)) >= 0) {
      position += step;
    }
    return position;
  }

  /**
   * Returns the text with the {@link #MARKER} in place of each address, and of each sentence that
   * has restricted words.
   */
  public String withholdFrom(String text) {
    if (isEmpty()) {
      return text;
    }
    ApparentText apparent = new ApparentText(text);
    WordIndex index = new WordIndex(apparent.text());
    return withhold(
        text, withoutAddresses().in(apparent, index), onlyAddresses().in(apparent, index));
  }

  /** Withholds the sentences around some quotations, and no more than the addresses themselves. */
  static String withhold(String text, List<Span> quotations, List<Span> addresses) {
    return replace(
        text, widened(text, quotations, addresses), passage -> Markup.mask(passage, MARKER));
  }

  /** Returns the characters that {@link #withholdFrom} withholds. */
  BitSet withheldIn(String text) {
    BitSet withheld = new BitSet();
    widened(text, withoutAddresses().in(text), onlyAddresses().in(text))
        .forEach(span -> withheld.set(span.start(), span.end()));
    return withheld;
  }

  private static List<Span> widened(String text, List<Span> quotations, List<Span> addresses) {
    List<Span> withheld = new ArrayList<>(addresses);
    if (!quotations.isEmpty()) {
      SentenceBounds bounds = new SentenceBounds(text);
      quotations.stream()
          .filter(span -> span.start() < span.end())
          .map(bounds::around)
          .forEach(withheld::add);
    }
    return withheld;
  }

  /** Whether some words are a house, a street or a postcode, and nothing more. */
  static boolean isPlace(String words) {
    return placesIn(words).contains(normalise(words));
  }

  /** Returns the text with one label after each restricted passage. */
  public String labelIn(String text) {
    String label = RestrictedContent.LABEL;
    return replaceIn(text, passage -> passage + label).replace(label + label, label);
  }

  public String replaceIn(String text, UnaryOperator<String> replacement) {
    return isEmpty() ? text : replace(text, in(text), replacement);
  }

  /** Returns where they are in a text, in order. */
  public List<Span> in(String text) {
    ApparentText apparent = new ApparentText(text);
    return in(apparent, new WordIndex(apparent.text()));
  }

  /** Replaces parts of a text. Consecutive sentences count as one passage. */
  private static String replace(String text, List<Span> spans, UnaryOperator<String> replacement) {
    BitSet covered = new BitSet();
    spans.forEach(span -> covered.set(span.start(), span.end()));
    for (Span span : spans) {
      int next = skipGap(text, text.startsWith(",", span.end()) ? span.end() + 1 : span.end(), 1);
      if (covered.get(next)) {
        covered.set(span.end(), next);
      }
    }
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Span passage : runs(covered)) {
      result
          .append(text, from, passage.start())
          .append(replacement.apply(text.substring(passage.start(), passage.end())));
      from = passage.end();
    }
    return result.append(text, from, text.length()).toString();
  }

  private static List<Span> runs(BitSet covered) {
    List<Span> runs = new ArrayList<>();
    int start = covered.nextSetBit(0);
    while (start >= 0) {
      int end = covered.nextClearBit(start);
      runs.add(new Span(start, end));
      start = covered.nextSetBit(end);
    }
    return runs;
  }

  static String normalise(String text) {
    return new WordIndex(new ApparentText(text).text()).normalised();
  }

  private static List<String> words(String sentence) {
    return List.of(sentence.split(" "));
  }
}
