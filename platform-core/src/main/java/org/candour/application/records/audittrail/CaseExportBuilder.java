package org.candour.application.records.audittrail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.ExportEntrySelector;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.proof.AuditEntryRow;
import org.candour.proof.AuditValueRow;
import org.candour.proof.ByteString;
import org.candour.proof.ExportBuilder;
import org.candour.proof.ExportBuilder.EntryWithPath;
import org.candour.proof.ExportBuilder.LeafWithPath;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.PartnershipMerkleTree;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.SigningKey;

/**
 * Builds one export within a transaction.
 *
 * <p>It includes every entry of the case, with hidden ones represented only by their hash so that
 * the chain and its head can be verified. From each body it includes the entries on which a
 * decision depends.
 *
 * @param view the case as the caller may see it
 * @param decision the decision to prove; empty for the whole case
 */
record CaseExportBuilder(
    PartnershipId partnership,
    Store.Tx tx,
    PartnershipData data,
    CaseView view,
    Optional<JournalEntry> decision,
    Instant now) {

  byte[] zip(SigningKey key) {
    SignedTreeHead head =
        tx.repository(TreeHeadRepository.class)
            .newest(partnership)
            .orElseThrow(
                () ->
                    new IllegalStateException("No tree head of " + partnership + " is signed yet"));
    PartnershipMerkleTree tree = new PartnershipMerkleTree();
    tx.repository(TreeHeadRepository.class).leaves(partnership).forEach(tree::put);
    List<JournalEntry> shown = new ExportEntrySelector(view, decision).entries();
    // a partly withheld entry is exported as a hash only, because its bytes contain the answers
    Set<Long> sequences =
        shown.stream()
            .map(JournalEntry::sequence)
            .filter(sequence -> !view.redacted().contains(sequence))
            .collect(Collectors.toCollection(HashSet::new));
    decision.filter(this::canBeProved).ifPresent(made -> sequences.add(made.sequence()));
    sequences.removeAll(withUnprovenErasures(sequences));
    List<StoredEntry> stored = tx.journals().of(partnership, view.id());
    List<EntryWithPath> entries = new ArrayList<>();
    stored.forEach(
        e ->
            entries.add(
                new EntryWithPath(row(e, sequences.contains(e.sequence())), Optional.empty())));
    Map<String, List<EntryWithPath>> bodies = new TreeMap<>();
    new SittingEvidenceSelector(partnership, tx, data, tree).of(shown).forEach(bodies::put);
    bodies.values().forEach(entries::addAll);
    Set<String> leaves = new TreeSet<>(bodies.keySet());
    leaves.add(MerkleLeaf.Kind.JOURNAL.code() + " " + view.id());
    ExportBuilder export =
        ExportBuilder.start(
            partnership.value(),
            view.id(),
            view.reference(),
            decision.map(JournalEntry::sequence),
            now);
    addVersionTexts(stored, sequences, export, leaves);
    return export
        .addJournals(entries, values(sequences))
        .addSignedHead(
            head, placed(tree, leaves), tx.repository(TreeHeadRepository.class).keys(partnership))
        .put("READ-ME.txt", readMe(view.reference(), decision.isPresent()))
        .put(
            "summary.txt",
            new ExportSummary(view, shown, decision, facts(shown), now).text() + surveys())
        .zip(key);
  }

  /**
   * A text is stored apart from its entry, so one that quotes a restricted answer can be left out.
   * A table need not be.
   */
  private boolean canBeProved(JournalEntry made) {
    return view.showsAnswers(made.sequence())
        && made.event().answers().values().stream().noneMatch(Value.Rows.class::isInstance);
  }

  private String surveys() {
    return decision.isPresent()
        ? ""
        : new SurveyExport(
                partnership, tx.repository(SurveyRepository.class), view, LondonTime.dayOf(now))
            .text();
  }

  /**
   * Entries with a value that was erased by an entry that the reader may not see in full. They are
   * given by their hash too, because the verifier rejects an erasure that the file does not
   * explain.
   */
  private Set<Long> withUnprovenErasures(Set<Long> sequences) {
    return data.cases().load(view.id(), now).journal().entries().stream()
        .filter(entry -> !sequences.contains(entry.sequence()))
        .flatMap(
            entry ->
                entry.event() instanceof ErasureEvent.ValuesErased erasure
                    ? erasure.erased().stream()
                    : Stream.empty())
        .map(ErasureEvent.Erasure::place)
        .collect(Collectors.toSet());
  }

  /** Returns the facts as known at the time of the decision, without those erased since. */
  private Facts facts(List<JournalEntry> shown) {
    return decision
        .map(
            d -> {
              List<JournalEntry> before =
                  shown.stream().filter(e -> e.sequence() < d.sequence()).toList();
              Instant then = d.metadata().recorded();
              PartnershipData.StoredJournal known =
                  new PartnershipData.StoredJournal(before, ByteString.of(new byte[0]));
              return Engine.assess(data.asCaseFile(view.id(), known), then, then).facts();
            })
        .orElseGet(Facts::none);
  }

  static AuditEntryRow row(StoredEntry e, boolean shown) {
    return new AuditEntryRow(
        e.subject(),
        e.sequence(),
        e.format(),
        e.previous(),
        e.hash(),
        shown ? Optional.of(e.content()) : Optional.empty(),
        Map.of());
  }

  private List<AuditValueRow> values(Set<Long> sequences) {
    return tx.journals().values(partnership, view.id()).stream()
        .filter(v -> sequences.contains(v.sequence()))
        .map(this::valueRow)
        .toList();
  }

  private AuditValueRow valueRow(StoredValue value) {
    boolean withheld = view.redacted().contains(value.sequence()) && value.erasedAt().isEmpty();
    return new AuditValueRow(
        value.subject(),
        value.sequence(),
        value.id(),
        withheld ? Optional.empty() : value.salt(),
        withheld ? Optional.empty() : value.content(),
        value.erasedAt(),
        withheld);
  }

  /** Adds the framework and calendar versions against which the exported entries were validated. */
  private void addVersionTexts(
      List<StoredEntry> stored, Set<Long> sequences, ExportBuilder export, Set<String> leaves) {
    List<StoredEntry> shown =
        stored.stream().filter(e -> sequences.contains(e.sequence())).toList();
    Set<Integer> frameworks =
        shown.stream().map(StoredEntry::framework).collect(Collectors.toSet());
    Set<Integer> calendars = shown.stream().map(StoredEntry::calendar).collect(Collectors.toSet());
    for (StoredFramework storedFramework : tx.partnerships().frameworks(partnership)) {
      if (frameworks.contains(storedFramework.version())) {
        text(
            MerkleLeaf.Kind.FRAMEWORK,
            storedFramework.version(),
            storedFramework.text(),
            export,
            leaves);
      }
    }
    for (StoredCalendar storedCalendar : tx.partnerships().calendars(partnership)) {
      if (calendars.contains(storedCalendar.version())) {
        text(
            MerkleLeaf.Kind.CALENDAR,
            storedCalendar.version(),
            storedCalendar.body(),
            export,
            leaves);
      }
    }
  }

  private static void text(
      MerkleLeaf.Kind kind,
      int version,
      ByteString text,
      ExportBuilder export,
      Set<String> leaves) {
    export.addText(kind, version, text);
    leaves.add(kind.code() + " " + version);
  }

  private static List<LeafWithPath> placed(PartnershipMerkleTree tree, Set<String> keys) {
    return keys.stream()
        .filter(key -> tree.index(key) >= 0)
        .map(
            key -> {
              int index = tree.index(key);
              return new LeafWithPath(tree.leaves().get(index), index, tree.path(index));
            })
        .toList();
  }

  /** Generates the read-me file included in an export. */
  private static String readMe(String reference, boolean decision) {
    return String.join(
        "\n",
        (decision ? "Proof of a decision in case " : "Case ") + reference,
        "",
        "This file contains personal data. Store it as securely as the case, and delete it"
            + " when it is",
        "no longer needed. Data that is later erased from the service is not erased from"
            + " this file.",
        "",
        "summary.txt describes the contents.",
        "",
        "To verify the file, you need Java 17 but no access to the service:",
        "",
        "  java -jar candour.jar verify THIS-FILE.zip",
        "",
        "or, using only the core library:",
        "",
        "  java -cp platform-core.jar org.candour.proof.Verify THIS-FILE.zip",
        "",
        "The command exits with 0 if the file is intact, or with 1 and a list of the problems.",
        "You must also check who signed it. Compare the key ID in the output with the keys"
            + " that the",
        "service publishes at /api/record/keys, or save those keys to a file and pass it with",
        "--keys FILE. If you have a copy of the partnership's signed tree heads, you can",
        "pass it with --heads FILE.",
        "",
        "The layout (format 1) is described in platform-core/docs/audit-trail.md in"
            + " Candour's source,",
        "so that you can verify it with your own software. You can check manifest.txt with",
        "sha256sum -c.",
        "");
  }
}
