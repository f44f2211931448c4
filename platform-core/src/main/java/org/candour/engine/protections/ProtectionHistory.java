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

  /** Whether a person has ever lifted a protection here. The service must not set it again. */
  public boolean wasLifted(ProtectionKey protection) {
    return latest(protection, Decision.LIFT).isPresent();
  }

  /** Whether a person has lifted what was copied here from a source. */
  public boolean wasLifted(Source source) {
    return copies().stream()
        .anyMatch(copy -> copy.source().equals(source) && wasLifted(copy.protection()));
  }

  /** Whether a person has allowed a phrase, whatever its case, spacing and punctuation. */
  public boolean allows(ProtectionKey protection, String phrase) {
    return allowed(protection).contains(RestrictedWords.normalise(phrase));
  }

  /** Returns the normalised phrases allowed since the protection was last lifted. */
  Set<String> allowed(ProtectionKey protection) {
    long lifted = latest(protection, Decision.LIFT).map(JournalEntry::sequence).orElse(0L);
    return decisions(protection, Decision.ALLOW)
        .filter(entry -> entry.sequence() > lifted)
        .map(entry -> RestrictedWords.normalise(entry.event().textOf(ProtectionReviewed.PHRASE)))
        .collect(Collectors.toSet());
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
