package org.candour.application.records.audittrail;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.journal.Sitting;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.candour.proof.ExportBuilder.EntryWithPath;
import org.candour.proof.Merkle;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.PartnershipMerkleTree;

/**
 * Selects, for an export, the entries of body journals on which a case's entries depend: the
 * meeting's attendance and the case's own item.
 *
 * <p>Other cases' items are omitted. The entry at which the sitting was snapshotted is always
 * included, at least by its hash.
 */
record SittingEvidenceSelector(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, PartnershipMerkleTree tree) {

  /**
   * Returns the entries in sequence order with their Merkle inclusion paths, by the key of the
   * body's leaf.
   */
  Map<String, List<EntryWithPath>> of(List<JournalEntry> ofCase) {
    Map<String, List<Sitting>> byBody = new LinkedHashMap<>();
    for (JournalEntry entry : ofCase) {
      sitting(entry.event())
          .ifPresent(s -> byBody.computeIfAbsent(s.body(), b -> new ArrayList<>()).add(s));
    }
    Map<String, List<EntryWithPath>> shown = new TreeMap<>();
    byBody.forEach(
        (body, sittings) -> {
          String key = MerkleLeaf.Kind.JOURNAL.code() + " " + Ids.ofBody(body);
          if (tree.index(key) >= 0) {
            shown.put(key, of(body, sittings, tree.leaves().get(tree.index(key))));
          }
        });
    return shown;
  }

  private static Optional<Sitting> sitting(JournalEvent event) {
    if (event instanceof DecisionMade decisionMade) {
      return decisionMade.sitting();
    }
    if (event instanceof DisagreementRaised disagreementRaised) {
      return disagreementRaised.sitting();
    }
    return event instanceof AttendanceCorrected attendanceCorrected
        ? Optional.of(attendanceCorrected.sitting())
        : Optional.empty();
  }

  private List<EntryWithPath> of(String body, List<Sitting> sittings, MerkleLeaf leaf) {
    List<StoredEntry> stored = tx.journals().of(partnership, Ids.ofBody(body));
    List<ByteString> hashes =
        stored.stream().limit(leaf.sequence()).map(e -> Merkle.leaf(e.hash())).toList();
    Set<Long> content = new HashSet<>();
    Set<Long> sequences = new HashSet<>();
    for (JournalEntry entry : data.bodyJournal(body).entries()) {
      for (Sitting sitting : sittings) {
        if (concerns(entry.event(), sitting, content)) {
          content.add(entry.sequence());
        }
      }
    }
    sittings.forEach(s -> sequences.add(s.place()));
    sequences.addAll(content);
    return stored.stream()
        .filter(e -> sequences.contains(e.sequence()) && e.sequence() <= leaf.sequence())
        .map(
            e ->
                new EntryWithPath(
                    CaseExportBuilder.row(e, content.contains(e.sequence())),
                    Optional.of(Merkle.path(hashes, (int) e.sequence() - 1))))
        .toList();
  }

  private static boolean concerns(JournalEvent event, Sitting sitting, Set<Long> content) {
    if (event instanceof Corrected corrected) {
      return content.contains(corrected.sequence());
    }
    if (event instanceof ItemListed
        || event instanceof InterestDeclared
        || event instanceof ItemConcluded) {
      AgendaEvent agenda = (AgendaEvent) event;
      return agenda.meeting().equals(sitting.meeting()) && agenda.item().equals(sitting.item());
    }
    return meeting(event).filter(sitting.meeting()::equals).isPresent();
  }

  /** Returns the meeting id of an event that concerns a whole meeting. */
  private static Optional<String> meeting(JournalEvent event) {
    if (event instanceof MeetingCalled meetingCalled) {
      return Optional.of(meetingCalled.meeting());
    }
    if (event instanceof MeetingRescheduled meetingMoved) {
      return Optional.of(meetingMoved.meeting());
    }
    return event instanceof AttendanceEvent attendance
        ? Optional.of(attendance.meeting())
        : Optional.empty();
  }
}
