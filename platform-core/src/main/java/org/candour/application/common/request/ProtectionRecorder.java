package org.candour.application.common.request;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.CopiedFile;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionEvent.Whereabouts;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.time.AtInstant;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;

/** Records what a case's restrictions and safety warnings cover, as entries are appended to it. */
public record ProtectionRecorder(PartnershipData data) {

  /**
   * Returns the entries to append: those given and, if anything is newly protected, its record.
   *
   * @param journal the entries so far, which must still hold any values that are being erased
   */
  public List<JournalEntry> follow(List<JournalEntry> journal, List<JournalEntry> added) {
    Journal after = Journal.of(journal).plus(added);

    List<JournalEntry> entries = new ArrayList<>(added);
    Stream.concat(
            unrecorded(Journal.of(journal), after).stream(), remainders(after, added).stream())
        .forEach(
            event ->
                entries.add(
                    entryAfter(after.plus(entries.subList(added.size(), entries.size())), event)));
    return entries;
  }

  /** What an erasure leaves of another record's sentence can no longer be matched with it. */
  private static Optional<JournalEvent> remainders(Journal after, List<JournalEntry> added) {
    List<QuotedWords> left =
        added.stream()
            .filter(JournalEntry::isRedaction)
            .flatMap(
                entry ->
                    RestrictedContent.in(after).quotations().stream()
                        .filter(quoted -> quoted.answer().place() == entry.sequence()))
            .filter(quoted -> quoted.source().equals(RestrictedContent.ELSEWHERE))
            .toList();
    return left.isEmpty()
        ? Optional.empty()
        : Optional.of(new ProtectionsRecorded(left, List.of(), List.of()));
  }

  /** Returns the record that a case lacks, because an earlier release wrote it. */
  public Optional<JournalEvent> unrecorded(Journal journal) {
    return unrecorded(journal, journal);
  }

  private Optional<JournalEvent> unrecorded(Journal before, Journal after) {
    if (after.isEmpty()
        || after.get(0).subject().kind() != JournalSubject.Kind.CASE
        || after.active(RetentionEvent.RetentionEnded.class).findAny().isPresent()) {
      return Optional.empty();
    }
    Set<QuotedWords> quotations = new LinkedHashSet<>();
    Set<CopiedFile> files = new LinkedHashSet<>();
    Set<Whereabouts> addresses = new LinkedHashSet<>();
    // The new entries may change the source of a protection that was never recorded.
    for (Journal journal : List.of(before, after)) {
      List<Whereabouts> unsafe =
          WarnedAddresses.mayHideAny(journal)
              ? WarnedAddresses.in(journal, data.history().meanings()).all()
              : List.of();
      RestrictedContent restricted = RestrictedContent.in(withRecordOf(unsafe, journal));
      quotations.addAll(restricted.quotations());
      files.addAll(restricted.copiedFiles());
      addresses.addAll(unsafe);
    }
    // What another record protects has entries of its own, which are withdrawn when that ends.
    quotations.removeIf(quoted -> quoted.source().equals(RestrictedContent.ELSEWHERE));
    addresses.removeIf(address -> address.member().equals(WarnedAddresses.IN_ANOTHER_CASE));
    for (ProtectionsRecorded recorded : after.active(ProtectionsRecorded.class).toList()) {
      recorded.quotations().forEach(quotations::remove);
      recorded.files().forEach(files::remove);
      recorded.addresses().forEach(addresses::remove);
    }
    return quotations.isEmpty() && files.isEmpty() && addresses.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ProtectionsRecorded(
                List.copyOf(quotations), List.copyOf(files), List.copyOf(addresses)));
  }

  /** The repeats of an address among the facts are found only once that address is recorded. */
  private static Journal withRecordOf(List<Whereabouts> addresses, Journal journal) {
    List<Whereabouts> recorded =
        journal
            .active(ProtectionsRecorded.class)
            .flatMap(event -> event.addresses().stream())
            .toList();
    return recorded.containsAll(addresses)
        ? journal
        : journal.plus(
            List.of(entryAfter(journal, new ProtectionsRecorded(List.of(), List.of(), addresses))));
  }

  private static JournalEntry entryAfter(Journal journal, JournalEvent event) {
    JournalEntry last = journal.get(journal.size() - 1);
    EntryMetadata cause = last.metadata();
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(cause.recorded()),
            cause.recorded(),
            Actor.SERVICE,
            EntryBasis.ACT,
            cause.framework(),
            cause.calendar());
    return new JournalEntry(last.subject(), last.sequence() + 1, metadata, event, Verdict.plain());
  }
}
