package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.RestrictedFile;
import org.candour.engine.validation.Journal;

/**
 * Records where a case holds a file that is restricted in a {@linkplain RestrictionCarrier related}
 * case. The copy stays until a person lifts it.
 */
record RestrictedFileCarrier(ReferralSource in) {
  /** Follows a change to a case, and returns whether that added entries to it. */
  boolean follow(String caseId, Journal before, Journal after) {
    List<JournalEntry> appended = after.subList(before.size(), after.size());
    boolean peopleChanged =
        appended.stream().map(JournalEntry::event).anyMatch(RestrictionCarrier::mayChangePeople);
    Map<ProtectionKey, RestrictedFile> was = RestrictedFile.in(before);
    RestrictionCarrier cases = new RestrictionCarrier(in);
    if (!RestrictedFile.in(after).equals(was)) {
      spread(caseId, after, key -> !was.containsKey(key), row -> cases.candidates(row, after));
    } else if (peopleChanged) {
      spread(caseId, after, key -> false, row -> cases.newCandidates(caseId, before, after));
    }
    boolean linked = !CaseLinks.in(appended).isEmpty();
    return hasFile(peopleChanged || linked ? after : appended) && takeFromRelated(caseId, after);
  }

  /** Catches up with a case's own restrictions, none of which counts as new. */
  void backfill(String caseId, Journal journal) {
    spread(
        caseId, journal, key -> false, row -> new RestrictionCarrier(in).candidates(row, journal));
  }

  private static boolean hasFile(List<JournalEntry> entries) {
    return entries.stream().anyMatch(entry -> entry.event() instanceof FileEvent.FileAttached);
  }

  private void spread(
      String caseId,
      Journal journal,
      Predicate<ProtectionKey> isNew,
      Function<CaseRow, List<CaseRow>> candidates) {
    if (RestrictedFile.in(journal).isEmpty()) {
      return;
    }
    RestrictionCarrier cases = new RestrictionCarrier(in);
    CaseRow row = new NameSearch(in).row(caseId);
    for (CaseRow other : candidates.apply(row)) {
      cases.relation(other, row).ifPresent(ground -> carry(caseId, isNew, ground, other.id()));
    }
  }

  /** Few cases have a restriction, and only one that may be related is loaded. */
  private boolean takeFromRelated(String caseId, Journal journal) {
    RestrictionCarrier cases = new RestrictionCarrier(in);
    List<CaseRow> restricting = cases.restricting(caseId);
    if (restricting.isEmpty()) {
      return false;
    }
    CaseRow row = new NameSearch(in).row(caseId);
    boolean added = false;
    for (CaseRow source : cases.candidates(row, journal, restricting)) {
      Optional<Ground> ground = cases.relation(row, source);
      if (ground.isPresent()) {
        added |= carry(source.id(), key -> false, ground.get(), caseId);
      }
    }
    return added;
  }

  private boolean carry(String from, Predicate<ProtectionKey> isNew, Ground ground, String caseId) {
    CopyRecorder copies = new CopyRecorder(in);
    boolean added = false;
    for (var original : RestrictedFile.in(copies.journalOf(from)).entrySet()) {
      Source source = Source.inCase(from, original.getKey());
      Journal journal = copies.journalOf(caseId);
      Set<Long> withheld = RestrictedFile.copiedTo(journal);
      List<Long> same = original.getValue().copiesIn(journal);
      boolean applies = isNew.test(original.getKey()) || !isLifted(same, withheld, journal);
      List<JournalEvent> events = new ArrayList<>();
      for (long file : same) {
        var copy = new ProtectionCarried(ProtectionKey.copiedFile(file), source, ground);
        if (withheld.contains(file)) {
          CopyRecorder.furtherSource(journal, copy).ifPresent(events::add);
        } else if (applies) {
          events.add(RestrictedFile.copyOf(file));
          events.add(copy);
        }
      }
      added |= copies.append(caseId, events);
    }
    return added;
  }

  /** A file that a person has lifted here stays open, even if it is attached again. */
  private static boolean isLifted(List<Long> same, Set<Long> withheld, Journal journal) {
    ProtectionHistory history = ProtectionHistory.of(journal);
    return same.stream()
        .anyMatch(
            file -> !withheld.contains(file) && history.wasLifted(ProtectionKey.copiedFile(file)));
  }
}
