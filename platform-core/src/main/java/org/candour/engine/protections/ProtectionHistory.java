package org.candour.engine.protections;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionKey;

/**
 * Where a case's copies came from, and what people have decided about its protections. Neither kind
 * of entry can be corrected or withdrawn.
 */
public final class ProtectionHistory {
  private final List<JournalEntry> entries;

  private ProtectionHistory(List<JournalEntry> entries) {
    this.entries = entries;
  }

  public static ProtectionHistory of(List<JournalEntry> journal) {
    return new ProtectionHistory(
        journal.stream()
            .filter(
                entry ->
                    entry.event() instanceof ProtectionCarried
                        || entry.event() instanceof ProtectionReviewed)
            .filter(JournalEntry::effective)
            .toList());
  }

  /** Returns every copy whose source is recorded, in order, including those that were lifted. */
  public List<ProtectionCarried> copies() {
    return entries.stream()
        .map(JournalEntry::event)
        .filter(ProtectionCarried.class::isInstance)
        .map(ProtectionCarried.class::cast)
        .toList();
  }

  /** Returns where a protection was copied from. An earlier release recorded no source. */
  public List<ProtectionCarried> sourcesOf(ProtectionKey protection) {
    return copies().stream().filter(copy -> copy.protection().equals(protection)).toList();
  }

  /** Whether a protection was copied from a hidden address. */
  boolean isFromAddress(ProtectionKey protection) {
    return sourcesOf(protection).stream()
        .anyMatch(copy -> copy.source().protection().type() == ProtectionKey.Type.ADDRESS);
  }

  /** Whether a person has ever lifted a protection here. The service must not set it again. */
  public boolean wasLifted(ProtectionKey protection) {
    return sameRow(protection).stream().anyMatch(key -> latest(key, Decision.LIFT).isPresent());
  }

  /** Whether a person has lifted what was copied here from a source. */
  public boolean wasLifted(Source source) {
    return copies().stream()
        .anyMatch(copy -> copy.source().equals(source) && wasLifted(copy.protection()));
  }

  /** Returns the repeats of other records' words that a person has lifted here. */
  public static List<QuotedWords> liftedQuotations(List<JournalEntry> journal) {
    ProtectionHistory history = of(journal);
    return journal.stream()
        .filter(entry -> entry.event() instanceof ProtectionsRecorded)
        .filter(entry -> history.wasLifted(ProtectionKey.quotation(entry.sequence())))
        .flatMap(entry -> ((ProtectionsRecorded) entry.event()).quotations().stream())
        .toList();
  }

  /** Whether a person has allowed a phrase, whatever its case, spacing and punctuation. */
  public boolean allows(ProtectionKey protection, String phrase) {
    return allowed(protection).contains(RestrictedWords.normalise(phrase));
  }

  /**
   * Returns the normalised phrases allowed since the protection was last lifted or gained a source.
   * A further source is a second protection, about which no one has decided.
   */
  Set<String> allowed(ProtectionKey protection) {
    return sameRow(protection).stream()
        .flatMap(
            key -> {
              long since = Math.max(sequenceOf(key, Decision.LIFT), lastCarried(key));
              return decisions(key, Decision.ALLOW).filter(entry -> entry.sequence() > since);
            })
        .map(entry -> RestrictedWords.normalise(entry.event().textOf(ProtectionReviewed.PHRASE)))
        .filter(phrase -> !phrase.isBlank())
        .collect(Collectors.toSet());
  }

  /** An address may be hidden only because a mark or warning was copied. */
  private long lastCarried(ProtectionKey protection) {
    Stream<ProtectionKey> causes =
        protection.type() == ProtectionKey.Type.ADDRESS
            ? PersonMarks.DETAILS.stream().map(detail -> PersonMarks.key(detail, protection.id()))
            : Stream.of(protection);
    return causes
        .flatMap(key -> carriedSince(key, 0))
        .mapToLong(JournalEntry::sequence)
        .max()
        .orElse(0);
  }

  boolean allowsAny() {
    return entries.stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ProtectionReviewed reviewed
                    && reviewed.decision() == Decision.ALLOW);
  }

  /** Each entry that records quotations has a key. Those with the same sources count as one. */
  List<ProtectionKey> sameRow(ProtectionKey protection) {
    Set<Source> sources = sourceSet(protection);
    return protection.type() != ProtectionKey.Type.QUOTATION || sources.isEmpty()
        ? List.of(protection)
        : copies().stream()
            .map(ProtectionCarried::protection)
            .filter(key -> key.type() == protection.type())
            .distinct()
            .filter(key -> sourceSet(key).equals(sources))
            .toList();
  }

  private Set<Source> sourceSet(ProtectionKey protection) {
    return sourcesOf(protection).stream()
        .map(ProtectionCarried::source)
        .collect(Collectors.toSet());
  }

  /** Returns the entries that give a protection's sources, from one entry on. */
  Stream<JournalEntry> carriedSince(ProtectionKey protection, long sequence) {
    return entries.stream()
        .filter(
            entry ->
                entry.sequence() >= sequence
                    && entry.event() instanceof ProtectionCarried copy
                    && copy.protection().equals(protection));
  }

  /** Returns the sequence number of the {@link #latest} such decision, or 0 if there is none. */
  long sequenceOf(ProtectionKey protection, Decision decision) {
    return latest(protection, decision).map(JournalEntry::sequence).orElse(0L);
  }

  /** Returns the entry that last made a decision about a protection. */
  public Optional<JournalEntry> latest(ProtectionKey protection, Decision decision) {
    return decisions(protection, decision).reduce((earlier, later) -> later);
  }

  private Stream<JournalEntry> decisions(ProtectionKey protection, Decision decision) {
    return entries.stream()
        .filter(
            entry ->
                entry.event() instanceof ProtectionReviewed reviewed
                    && reviewed.protection().equals(protection)
                    && reviewed.decision() == decision);
  }
}
