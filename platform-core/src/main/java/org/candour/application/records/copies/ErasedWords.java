package org.candour.application.records.copies;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.DistinctiveSearch;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.identifiers.PersonName;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.access.EventTraits;
import org.candour.engine.assessment.RestrictedContent;
import org.candour.engine.assessment.RestrictedWords;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.matching.WordIndex;
import org.candour.engine.retention.RetentionStatus;

/**
 * The words that an erasure takes from a case, which the disclosure check could not find
 * afterwards.
 */
final class ErasedWords {
  /** A shorter text may have been typed twice by coincidence. */
  private static final int SHORTEST_QUOTATION = 30;

  private final CaseLoader cases;
  private final List<List<String>> colleagues;
  private final CaseRow row;
  private final Meanings meanings;
  private final CaseIdentifiers before;
  private final CaseIdentifiers after;
  private final RestrictedWords restricted;

  /** A redacted copy leaves out a note that repeats a warning only while the warning exists. */
  private final RestrictedWords warnings;

  private final IdentifierSearch searchBefore;
  private final IdentifierSearch searchAfter;
  private final Map<String, Class<?>> quotable = new HashMap<>();
  private final Set<Map.Entry<String, Value>> facts = new HashSet<>();

  ErasedWords(
      PartnershipData data,
      CaseRow row,
      List<JournalEntry> journal,
      Set<ErasureEvent.Erasure> erased) {
    this.cases = data.cases();
    this.colleagues =
        data.names().values().stream()
            .map(SearchNormaliser::terms)
            .filter(name -> name.size() > 1)
            .toList();
    this.row = row;
    this.meanings = data.history().meanings();
    List<JournalEntry> gone = journal.stream().map(entry -> only(entry, erased::contains)).toList();
    List<JournalEntry> left =
        journal.stream().map(entry -> only(entry, value -> !erased.contains(value))).toList();
    before =
        cases
            .identifiersIn(row, journal)
            .ofPeople(row.reference())
            .restricting(RestrictedWords.NONE);
    after =
        cases
            .identifiersIn(row, left)
            .ofPeople(row.reference())
            .withoutNames(cases.identifiersIn(row, gone))
            .restricting(RestrictedWords.NONE);
    Set<ProtectionEvent.AnswerKey> answers =
        erased.stream()
            .map(value -> new ProtectionEvent.AnswerKey(value.place(), value.field()))
            .collect(Collectors.toSet());
    restricted = RestrictedContent.in(journal).lostWith(answers::contains);
    warnings = RestrictedWords.of(warningsIn(gone), List.of(new WordIndex(warningsIn(left))));
    searchBefore = new IdentifierSearch(before);
    searchAfter = new IdentifierSearch(after);
    gone.forEach(this::remember);
  }

  private static String warningsIn(List<JournalEntry> entries) {
    return entries.stream()
        .map(JournalEntry::event)
        .filter(ContactEvent.ContactDetailsRecorded.class::isInstance)
        .flatMap(event -> Stream.ofNullable(event.answers().get(ContactFields.SAFETY_WARNING)))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(Value::displayText)
        .collect(Collectors.joining("\n"));
  }

  private String withoutWarnings(String text) {
    return warnings.replaceIn(text, passage -> Value.Erased.MARKER);
  }

  /** Returns the entry with only those of its personal values. */
  private static JournalEntry only(JournalEntry entry, Predicate<ErasureEvent.Erasure> wanted) {
    Map<String, Value> answers = new HashMap<>(entry.event().answers());
    RetentionStatus.personal(entry).stream()
        .filter(wanted.negate())
        .forEach(value -> answers.remove(value.field()));
    return entry.withEvent(entry.event().withAnswers(answers));
  }

  private void remember(JournalEntry gone) {
    gone.event()
        .answers()
        .forEach(
            (field, value) -> {
              if (value instanceof Value.Personal && gone.event().attachedFile().isEmpty()) {
                if (value.open() instanceof Value.Text text
                    && text.text().strip().length() >= SHORTEST_QUOTATION) {
                  quotable.put(text.text().strip(), gone.event().getClass());
                }
                if (gone.event() instanceof ReviewEvent.FactsRecorded
                    && meanings.of(field).identifiesSubject()) {
                  facts.add(Map.entry(field, value.open()));
                }
              }
            });
  }

  /** Whether any detail is lost by which the case could be recognised. */
  boolean hasDetails() {
    return !before.equals(after);
  }

  /** Returns the last word of each full name that is erased. */
  Stream<String> surnames() {
    return before.withoutNames(after).names().stream()
        .map(name -> PersonName.of(name).parts())
        .filter(parts -> parts.size() > 1)
        .map(parts -> parts.get(parts.size() - 1))
        .distinct();
  }

  boolean isInOwnText(JournalEvent event, String text) {
    return !inOwnText(event, text).equals(text);
  }

  /** Whether an answer records an erased detail of the subject again. */
  boolean isRepeatedBy(JournalEvent event, String field, Value value) {
    return event instanceof ReviewEvent.FactsRecorded && facts.contains(Map.entry(field, value));
  }

  /**
   * Redacts a text about this case: any part of an erased detail, unless it is also someone else's.
   */
  String inOwnText(JournalEvent event, String text) {
    EventTraits traits = EventTraits.of(event);
    String rest =
        traits.mayQuote() || traits.reach().leavesCase()
            ? withoutQuotations(text, event.getClass())
            : text;
    rest = withoutWarnings(rest);
    return hasDetails() ? withoutDetails(rest, traits.reach().leavesCase()) : rest;
  }

  /**
   * Redacts a text that belongs to no case, if it {@linkplain #isInOtherText singles this one out}.
   */
  String inOtherText(String text) {
    return isInOtherText(text) ? withoutDetails(text, true) : text;
  }

  /** Redacts unsent work on this case. */
  String inDraft(String text) {
    String rest = withoutWarnings(withoutRestricted(text));
    return hasDetails() ? withoutDetails(rest, false) : rest;
  }

  /**
   * A quotation outside the case's journal has no record to protect it, so it is erased with its
   * source.
   */
  String withoutRestricted(String text) {
    return restricted.replaceIn(text, passage -> Value.Erased.MARKER);
  }

  private String withoutDetails(String text, boolean misspeltToo) {
    IndexedText indexed = new IndexedText(text);
    return replace(
        text,
        searchBefore.in(indexed).stream()
            .filter(hit -> !isPartOfColleaguesName(hit, text))
            .filter(hit -> hit.kind() != IdentifierKind.SIMILAR_NAME || misspeltToo)
            .toList(),
        searchAfter.in(indexed));
  }

  /**
   * Whether a text that belongs to no case has a distinctive detail that no case will have
   * afterwards.
   */
  boolean isInOtherText(String text) {
    IndexedText indexed = new IndexedText(text);
    return new DistinctiveSearch(before)
        .in(indexed).stream()
            .anyMatch(
                hit ->
                    cases.allIdentifiers().entrySet().stream()
                        .flatMap(
                            other ->
                                new DistinctiveSearch(
                                        other.getKey().id().equals(row.id())
                                            ? after
                                            : other.getValue())
                                    .in(indexed).stream())
                        .noneMatch(kept -> kept.covers(hit)));
  }

  /** Removing a colleague's surname would show that it was the family's. */
  private boolean isPartOfColleaguesName(Hit hit, String text) {
    WordIndex words = new WordIndex(text);
    return colleagues.stream()
        .flatMap(name -> words.findPhrase(name).stream())
        .map(at -> new Hit(at.start(), at.end(), hit.kind()))
        .anyMatch(name -> name.covers(hit) && !name.equals(hit));
  }

  /** Two entries of one kind with the same text are duplicates, of which only one was chosen. */
  private String withoutQuotations(String text, Class<?> kind) {
    String rest = text;
    for (Map.Entry<String, Class<?>> original : quotable.entrySet()) {
      if (original.getValue() != kind) {
        rest = rest.replace(original.getKey(), Value.Erased.MARKER);
      }
    }
    return rest;
  }

  /** An erased name is not kept as a misspelling of someone else's, such as a twin's. */
  private static boolean explains(Hit kept, Hit found) {
    return kept.covers(found)
        && (kept.kind() != IdentifierKind.SIMILAR_NAME
            || found.kind() == IdentifierKind.SIMILAR_NAME);
  }

  private static String replace(String text, List<Hit> hits, List<Hit> remaining) {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Hit hit :
        Hit.withoutOverlaps(
            hits.stream()
                .filter(found -> remaining.stream().noneMatch(kept -> explains(kept, found)))
                .toList())) {
      result.append(text, from, hit.start()).append(Value.Erased.MARKER);
      from = hit.end();
    }
    return result.append(text, from, text.length()).toString();
  }
}
