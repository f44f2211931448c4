package org.candour.application.records.audittrail;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.carriers.ProtectionCarrier;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.LoggedProtection;
import org.candour.application.common.journal.Protection;
import org.candour.application.common.journal.RecoveryLog;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.admin.LostPeriod;
import org.candour.application.common.store.admin.LostPeriodRepository;
import org.candour.application.common.store.admin.RestoreRepository;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.RestoreEvent.DatabaseRestored;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/**
 * Compares a restored partnership with its recovery log. It repeats the lost protections, skips the
 * lost references and sets the business unit's task, in one transaction and so exactly once.
 */
final class LostPeriodRecorder {
  private static final long MARGIN = 100;
  private static final long MARGIN_PER_HOUR = 1;
  private static final Pattern REFERENCE = Pattern.compile("(.*-(\\d{4}))-(\\d{4,9})");

  private final ServiceEntries entries;
  private final PartnershipId partnership;
  private final Store.Tx tx;
  private final RecoveryLog.Contents log;
  private final Map<String, Set<String>> erasures;
  private final Set<LostPeriod.Item> items = new HashSet<>();

  LostPeriodRecorder(ServiceEntries entries, RecoveryLog.Contents log) {
    this.entries = entries;
    this.partnership = entries.partnership();
    this.tx = entries.tx();
    this.log = log;
    this.erasures = log.erasures();
  }

  /** Call this before the restore is recorded in the partnership's journal. */
  void record(RestoreRepository.Restore restore) {
    LostPeriodRepository periods = tx.repository(LostPeriodRepository.class);
    if (periods.open(partnership).stream().anyMatch(open -> open.restore().equals(restore.id()))) {
      return; // an interrupted recovery got this far
    }
    Instant now = entries.now();
    LostPeriod period =
        new LostPeriod(
            restore.id(),
            restore.backup().isBefore(now) ? restore.backup() : now,
            now,
            log.isCompleteSince(restore.backup()));
    List<StoredEntry> kept = tx.journals().ofKinds(partnership, List.of(), Protection.KINDS);
    List<LoggedProtection> logged = log.protections();
    skippedByYear(
            period,
            references(
                kept.stream()
                    .flatMap(entry -> RecoveryLog.parse(entry).stream())
                    .map(JournalEntry::event)),
            references(logged.stream().map(line -> line.protection().event())))
        .forEach((year, count) -> periods.skipReferences(partnership, year, count));
    // Cases come first, so that a conflict is matched to a referral before its names are erased.
    Map<String, List<LoggedProtection>> byJournal = lostByJournal(logged, kept);
    byJournal.entrySet().stream()
        .sorted(Comparator.comparing(lost -> lost.getKey().equals(Ids.ofPartnership(partnership))))
        .forEach(lost -> repeat(lost.getKey(), inForce(lost.getValue())));
    byJournal.keySet().forEach(this::carryAgain);
    erasures.forEach(this::listErasures);
    periods.add(partnership, period, items);
  }

  private static List<String> references(Stream<JournalEvent> events) {
    return events
        .filter(CaseOpened.class::isInstance)
        .map(event -> ((CaseOpened) event).reference())
        .toList();
  }

  /**
   * Leaves out what an earlier restore of this database dealt with, which may have been lifted
   * since.
   */
  private Map<String, List<LoggedProtection>> lostByJournal(
      List<LoggedProtection> logged, List<StoredEntry> kept) {
    Set<String> hashes = kept.stream().map(entry -> entry.hash().hex()).collect(Collectors.toSet());
    Instant lastRestore =
        tx
            .journals()
            .ofKinds(
                partnership,
                List.of(Ids.ofPartnership(partnership)),
                Set.of(StoredNames.of(DatabaseRestored.class)))
            .stream()
            .map(StoredEntry::recorded)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    return logged.stream()
        .filter(line -> !hashes.contains(line.hash()) && !line.recorded().isBefore(lastRestore))
        .collect(
            Collectors.groupingBy(LoggedProtection::subject, TreeMap::new, Collectors.toList()));
  }

  /** Returns those that were not withdrawn, replaced or lifted. */
  private static List<LoggedProtection> inForce(List<LoggedProtection> lost) {
    List<LoggedProtection> standing = new ArrayList<>();
    Map<Long, String> hashes = new HashMap<>();
    for (LoggedProtection line : lost) {
      if (line.protection().event() instanceof Corrected withdrawal) {
        standing.removeIf(earlier -> earlier.hash().equals(hashes.get(withdrawal.sequence())));
      }
      hashes.put(line.sequence(), line.hash());
      standing.add(line);
    }
    Map<List<Object>, LoggedProtection> latest = new LinkedHashMap<>();
    standing.forEach(line -> latest.put(line.protection().key(), line));
    return latest.values().stream().filter(line -> !line.protection().lifted()).toList();
  }

  /** Other cases must not show a repeated address or restriction until the next backfill. */
  private void carryAgain(String subject) {
    PartnershipData data = entries.data();
    tx.cases()
        .byId(partnership, subject)
        .ifPresent(
            row ->
                new ProtectionCarrier(new ReferralSource(partnership, tx, data, entries.now()))
                    .backfill(
                        row,
                        data.asCaseFile(
                            subject, data.journal(JournalSubject.ofCase(subject), subject))));
  }

  private void repeat(String subject, List<LoggedProtection> lost) {
    Optional<JournalSubject> owner = entries.ownerOf(subject);
    if (owner.isPresent()) {
      items.addAll(new ProtectionRepeater(entries, owner.get(), subject).repeat(lost, log::isCopy));
      return;
    }
    List<JournalEvent> events = lost.stream().map(line -> line.protection().event()).toList();
    boolean wasProtected =
        erasures.containsKey(subject)
            || events.stream()
                .anyMatch(event -> !(event instanceof CaseOpened || event instanceof Corrected));
    LostPeriod.Kind kind =
        wasProtected ? LostPeriod.Kind.LOST_WITH_PROTECTION : LostPeriod.Kind.LOST;
    references(events.stream())
        .forEach(reference -> items.add(new LostPeriod.Item(kind, reference)));
  }

  private void listErasures(String subject, Set<String> values) {
    if (tx.journals().values(partnership, subject).stream()
        .anyMatch(value -> value.erasedAt().isEmpty() && values.contains(value.id()))) {
      tx.cases()
          .byId(partnership, subject)
          .ifPresent(
              row -> items.add(new LostPeriod.Item(LostPeriod.Kind.ERASED_AGAIN, row.reference())));
    }
  }

  /**
   * Works out how many reference numbers a restore skips: all that the log shows were lost, and a
   * margin for any that it does not show.
   *
   * <p>The margin applies even to a log that looks whole, because a referral does not wait for it.
   * It grows with time, so that restoring one backup twice does not give the same numbers twice.
   */
  private static Map<Integer, Long> skippedByYear(
      LostPeriod period, List<String> restored, List<String> logged) {
    long margin =
        MARGIN + MARGIN_PER_HOUR * Duration.between(period.from(), period.until()).toHours();
    Map<Integer, Long> gaps = new TreeMap<>();
    int lastYear = LondonTime.dayOf(period.until()).getYear();
    for (int year = LondonTime.dayOf(period.from()).getYear(); year <= lastYear; year++) {
      gaps.put(year, margin);
    }
    Map<Series, Long> kept = highest(restored);
    highest(logged)
        .forEach(
            (series, number) -> {
              long lost = number - kept.getOrDefault(series, 0L);
              if (lost > 0) {
                gaps.merge(series.year(), lost + margin, Math::max);
              }
            });
    return gaps;
  }

  private record Series(String prefix, int year) {}

  private static Map<Series, Long> highest(List<String> references) {
    return references.stream()
        .map(REFERENCE::matcher)
        .filter(Matcher::matches)
        .collect(
            Collectors.toMap(
                parts -> new Series(parts.group(1), Integer.parseInt(parts.group(2))),
                parts -> Long.parseLong(parts.group(3)),
                Math::max));
  }
}
