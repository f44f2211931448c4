package org.candour.engine.protections;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.jspecify.annotations.Nullable;

/** Every protection in a case, with its sources, its phrases and whether it has been checked. */
public final class CaseProtections {
  private final Journal journal;
  private final ProtectionHistory history;
  private final List<CaseProtection> all;
  private final Map<ProtectionKey, List<WithheldPhrase>> phrases = new HashMap<>();

  /** The protections that withhold each normalised phrase. */
  private @Nullable Map<String, Set<ProtectionKey>> withholding;

  private CaseProtections(Journal journal) {
    this.journal = journal;
    this.history = ProtectionHistory.of(journal);
    this.all = ProtectionFinder.in(journal);
  }

  /** Reads a case. The result keeps what it works out, so do not share it between threads. */
  public static CaseProtections in(Journal journal) {
    return new CaseProtections(journal.whole());
  }

  public List<CaseProtection> all() {
    return all;
  }

  public Optional<CaseProtection> find(ProtectionKey key) {
    return all.stream().filter(protection -> protection.key().equals(key)).findFirst();
  }

  /** Returns where a copy came from. It is empty for an original, or if that was not recorded. */
  public List<ProtectionCarried> sourcesOf(CaseProtection protection) {
    return carried(protection).map(entry -> (ProtectionCarried) entry.event()).distinct().toList();
  }

  private Stream<JournalEntry> carried(CaseProtection protection) {
    if (!protection.isCopy()) {
      return Stream.empty();
    }
    ProtectionKey key = protection.key();
    long since = protection.setBy().sequence();
    // An address may be hidden only because a mark or warning was copied.
    return key.type() == ProtectionKey.Type.ADDRESS
            && history.carriedSince(key, since).findAny().isEmpty()
        ? Stream.of(ProtectionKey.doNotContact(key.id()), ProtectionKey.safetyWarning(key.id()))
            .flatMap(warning -> history.carriedSince(warning, since))
        : history.carriedSince(key, since);
  }

  /** Returns the protection in a copy's source that corresponds to it. */
  public static ProtectionKey original(CaseProtection copy, ProtectionCarried carried) {
    ProtectionKey source = carried.source().protection();
    return copy.key().equals(carried.protection()) ? source : ProtectionKey.address(source.id());
  }

  /** Returns the copies here of one of another case's protections. */
  public List<CaseProtection> copiesOf(String caseId, ProtectionKey protection) {
    return all.stream()
        .filter(
            copy ->
                sourcesOf(copy).stream()
                    .anyMatch(
                        carried ->
                            carried.source().id().equals(caseId)
                                && original(copy, carried).equals(protection)))
        .toList();
  }

  /** Returns a protection's phrases, beginning with those that the case repeats. */
  public List<WithheldPhrase> phrasesOf(CaseProtection protection) {
    return PhraseFinder.hasPhrases(protection.key())
        ? phrases.computeIfAbsent(protection.key(), key -> finder().find(protection))
        : List.of();
  }

  private PhraseFinder finder() {
    return journal.derive(PhraseFinder.class, whole -> new PhraseFinder(whole, history));
  }

  /** Returns other people's homes that a hidden address takes with it until a person decides. */
  public List<WarnedAddresses.Home> homesOf(CaseProtection protection) {
    ProtectionKey key = protection.key();
    return key.type() == ProtectionKey.Type.ADDRESS
        ? WarnedAddresses.homesHiddenWith(key.id(), journal)
        : List.of();
  }

  /** Whether another protection here withholds a phrase of this one. */
  public boolean isAlsoCovered(CaseProtection protection, WithheldPhrase phrase) {
    if (withholding == null) {
      withholding = protectionsByPhrase();
    }
    return withholding.getOrDefault(RestrictedWords.normalise(phrase.text()), Set.of()).stream()
        .anyMatch(other -> !other.equals(protection.key()));
  }

  private Map<String, Set<ProtectionKey>> protectionsByPhrase() {
    Map<String, Set<ProtectionKey>> keys = new HashMap<>();
    for (CaseProtection protection : all) {
      for (WithheldPhrase phrase : phrasesOf(protection)) {
        if (!phrase.allowed()) {
          keys.computeIfAbsent(RestrictedWords.normalise(phrase.text()), any -> new HashSet<>())
              .add(protection.key());
        }
      }
    }
    return keys;
  }

  public boolean isChecked(CaseProtection protection) {
    return uncheckedSince(protection).isEmpty();
  }

  public boolean isChecked(CaseProtection protection, WithheldPhrase phrase) {
    return phrase.since() <= history.sequenceOf(protection.key(), Decision.KEEP);
  }

  /** Returns the earliest entry that left something for a person to check. */
  public Optional<JournalEntry> firstUnchecked() {
    return all.stream()
        .flatMap(protection -> uncheckedSince(protection).stream())
        .min(Comparator.naturalOrder())
        .flatMap(journal::find)
        .map(KnownEntry::entry);
  }

  private Optional<Long> uncheckedSince(CaseProtection protection) {
    long kept = history.sequenceOf(protection.key(), Decision.KEEP);
    Stream<Long> unconfirmed =
        protection.isCopy() || protection.isReferrersMark(journal)
            ? Stream.concat(
                Stream.of(
                    protection.setBy().sequence(),
                    history.sequenceOf(protection.key(), Decision.CHECK_AGAIN)),
                carried(protection).map(JournalEntry::sequence))
            : Stream.empty();
    Stream<Long> withheld =
        Stream.concat(
            phrasesOf(protection).stream().map(WithheldPhrase::since),
            homesOf(protection).stream()
                .map(home -> Math.max(home.since(), protection.setBy().sequence())));
    return Stream.concat(unconfirmed, withheld)
        .filter(sequence -> sequence > kept)
        .min(Comparator.naturalOrder());
  }
}
