package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Lists what each of a case's protections withholds, and where the case repeats each phrase. */
final class PhraseFinder {
  private static final Set<ProtectionKey.Type> ADDRESSES =
      Set.of(ProtectionKey.Type.ADDRESS, ProtectionKey.Type.HOUSE);
  private static final Set<ProtectionKey.Type> SENTENCES =
      Set.of(ProtectionKey.Type.RESTRICTED_ANSWER, ProtectionKey.Type.QUOTATION);

  /** A quotation, with its normalised words. */
  private record Repeat(QuotedWords quoted, String phrase) {}

  private final Journal journal;
  private final ProtectionHistory history;
  private final RestrictedQuotations found;
  private final Map<ProtectionKey, Set<AnswerKey>> sources;
  private final List<Repeat> allRepeats;
  private final Map<QuotedWords, Long> recordedAt;

  PhraseFinder(Journal journal, ProtectionHistory history) {
    this.journal = journal;
    this.history = history;
    RestrictedContent content = RestrictedContent.in(journal);
    Map<AnswerKey, Set<ProtectionKey>> protections = content.protections();
    found = content.quoted();
    sources = RestrictedContent.answersByProtection(protections);
    allRepeats =
        found.all().stream()
            .filter(quoted -> isRepeat(quoted, protections.keySet()))
            .map(quoted -> new Repeat(quoted, RestrictedWords.normalise(found.wordsOf(quoted))))
            .toList();
    recordedAt = recordedAt();
  }

  /** Whether a protection is of a kind that withholds words. */
  static boolean hasPhrases(ProtectionKey key) {
    return ADDRESSES.contains(key.type()) || SENTENCES.contains(key.type());
  }

  List<WithheldPhrase> find(CaseProtection protection) {
    ProtectionKey key = protection.key();
    Predicate<AnswerKey> isSource = sources.getOrDefault(key, Set.of())::contains;
    Set<String> own =
        key.type() == ProtectionKey.Type.QUOTATION ? recordedPhrases(protection) : Set.of();

    Map<String, List<QuotedWords>> repeats = new LinkedHashMap<>();
    for (Repeat repeat : allRepeats) {
      AnswerKey source = repeat.quoted().source();
      if (source.equals(RestrictedContent.ELSEWHERE)
          ? own.contains(repeat.phrase())
          : isSource.test(source)) {
        repeats.computeIfAbsent(repeat.phrase(), any -> new ArrayList<>()).add(repeat.quoted());
      }
    }
    RestrictedWords words = found.words(isSource);
    words.phrases().sorted().forEach(phrase -> repeats.putIfAbsent(phrase, List.of()));
    Set<String> allowed = new TreeSet<>(history.allowed(key));
    repeats.keySet().removeIf(phrase -> phrase.isBlank() || allowed.contains(phrase));
    // A town is withheld only as part of an address, so it is no phrase of its own.
    repeats
        .keySet()
        .removeIf(
            phrase ->
                ADDRESSES.contains(key.type())
                    && words.localities().contains(phrase)
                    && !words.contains(phrase)
                    && RestrictedWords.ofAddress(phrase).isEmpty());

    List<WithheldPhrase> phrases = new ArrayList<>();
    repeats.forEach(
        (phrase, quotations) ->
            phrases.add(
                new WithheldPhrase(
                    quotations.isEmpty() ? phrase : found.wordsOf(quotations.get(0)),
                    quotations.stream()
                        .map(quoted -> quoted.answer().place())
                        .distinct()
                        .sorted()
                        .toList(),
                    quotations.stream()
                        .mapToLong(quoted -> since(protection, quoted))
                        .min()
                        .orElse(0),
                    canAllow(key, phrase, words),
                    false)));
    allowed.forEach(phrase -> phrases.add(new WithheldPhrase(phrase, List.of(), 0, false, true)));
    return phrases;
  }

  private boolean canAllow(ProtectionKey key, String phrase, RestrictedWords words) {
    ProtectionKey.Type type = key.type();
    return type == ProtectionKey.Type.RESTRICTED_ANSWER
        || words.isPartOfAddress(phrase)
        || (type == ProtectionKey.Type.QUOTATION
            && !(history.isFromAddress(key) && RestrictedWords.isPlace(phrase)));
  }

  /** An address is not a repeat of itself, and nor is a decision about it. */
  private boolean isRepeat(QuotedWords quoted, Set<AnswerKey> originals) {
    JournalEvent event = journal.find(quoted.answer().place()).orElseThrow().event();
    AnswerKey answer =
        event instanceof Corrected correction
            ? new AnswerKey(correction.sequence(), quoted.answer().field())
            : quoted.answer();
    return !originals.contains(answer) && !(event instanceof ProtectionReviewed);
  }

  /** A copy of another record's words is made up of the entries that lifting it withdraws. */
  private Set<String> recordedPhrases(CaseProtection protection) {
    return protection.lifting().stream()
        .flatMap(withdrawal -> journal.find(((Corrected) withdrawal).sequence()).stream())
        .flatMap(found::stillWithheld)
        .map(quoted -> RestrictedWords.normalise(found.wordsOf(quoted)))
        .collect(Collectors.toSet());
  }

  private Map<QuotedWords, Long> recordedAt() {
    Map<QuotedWords, Long> sequences = new HashMap<>();
    for (KnownEntry known : journal.activeEntries(ProtectionsRecorded.class).toList()) {
      ((ProtectionsRecorded) known.event())
          .quotations()
          .forEach(quoted -> sequences.putIfAbsent(quoted, known.sequence()));
    }
    return sequences;
  }

  private long since(CaseProtection protection, QuotedWords quoted) {
    return Math.max(
        protection.setBy().sequence(),
        recordedAt.getOrDefault(
            quoted, Math.max(quoted.answer().place(), quoted.source().place())));
  }
}
