package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.ContactPatterns;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.matching.WordIndex;

/** Finds where free text repeats recorded details. It does not find a paraphrase. */
final class DetailSearch {
  /** A shorter sentence occurs by coincidence. */
  private static final int FEWEST_WORDS = 3;

  static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+|\\R");

  private final Map<String, List<String>> phrases = new HashMap<>();
  private final Set<List<String>> addressLines = new HashSet<>();
  private final IdentifierSearch identifiers;

  /**
   * Prepares the search. Names are left to {@link NameRedactor}.
   *
   * @param included details that the user chose to send, whose sentences may be repeated
   */
  DetailSearch(List<RecordedDetail> sought, List<RecordedDetail> included) {
    CaseIdentifiers found = CaseIdentifiers.none();
    sought.stream()
        .filter(detail -> !detail.meaning().namesAnyone())
        .flatMap(DetailSearch::sentences)
        .forEach(this::addPhrase);
    included.stream()
        .flatMap(DetailSearch::sentences)
        .forEach(words -> phrases.remove(String.join("", words)));
    sought.forEach(detail -> add(detail, found));
    found.addresses().forEach(address -> PlacePhrases.ofOneHouse(address).forEach(this::addPhrase));
    identifiers = new IdentifierSearch(found);
  }

  static Stream<List<String>> sentences(RecordedDetail detail) {
    return detail.value() instanceof Value.Text text
        ? SENTENCE_END
            .splitAsStream(text.text())
            .map(DetailSearch::words)
            .filter(words -> words.size() >= FEWEST_WORDS)
        : Stream.empty();
  }

  private static List<String> words(String text) {
    return Stream.of(
            SearchNormaliser.of(text.replaceAll("[^\\p{L}\\p{M}\\p{N}'’]+", " ")).split(" "))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private void addPhrase(List<String> words) {
    if (!words.isEmpty()) {
      phrases.put(String.join("", words), words);
    }
  }

  private void add(RecordedDetail detail, CaseIdentifiers found) {
    Meaning meaning = detail.meaning();
    if (meaning == Meaning.SUBJECT_BIRTH || meaning == Meaning.BIRTH) {
      detail.value().knownDay().ifPresent(found.births()::add);
    }
    if (!(detail.value() instanceof Value.Text answer)) {
      return;
    }
    String text = answer.text();
    ContactPatterns.emailsIn(text).forEach(email -> addPhrase(words(email)));
    ContactPatterns.numbersIn(text)
        .forEach(digits -> Stream.of("0", "44").forEach(code -> addPhrase(List.of(code, digits))));
    PlacePhrases.HOUSE_OR_POSTCODE
        .matcher(text)
        .results()
        .forEach(address -> found.addresses().add(address.group()));
    if (meaning.locatesSubject() || meaning == Meaning.ADDRESS) {
      found.addresses().add(text);
      addPhrase(words(text));
      addressLines.addAll(PlacePhrases.linesOf(text));
    } else if (meaning == Meaning.SUBJECT_NHS_NUMBER || meaning == Meaning.REFERENCE) {
      found.references().add(text);
    } else if (meaning == Meaning.SCHOOL) {
      found.schools().add(text);
    }
  }

  /**
   * Returns the positions of the details in a text. A town counts only along with a street or
   * postcode.
   */
  BitSet in(String text) {
    BitSet found = new BitSet();
    List<Hit> hits = identifiers.in(new IndexedText(text));
    hits.forEach(hit -> found.set(hit.start(), hit.end()));
    String letters = String.join("", words(text));
    List<List<String>> candidates = new ArrayList<>();
    phrases.forEach(
        (joined, phrase) -> {
          if (letters.contains(joined)) {
            candidates.add(phrase);
          }
        });
    if (hits.stream().anyMatch(hit -> hit.kind() == IdentifierKind.ADDRESS)) {
      candidates.addAll(addressLines);
    }
    WordIndex index = new WordIndex(text);
    candidates.forEach(
        phrase -> index.findPhrase(phrase).forEach(span -> found.set(span.start(), span.end())));
    return found;
  }
}
