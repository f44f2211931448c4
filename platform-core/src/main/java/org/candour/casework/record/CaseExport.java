package org.candour.casework.record;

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
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.Relevant;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredEntry;
import org.candour.casework.store.StoredFramework;
import org.candour.criteria.Facts;
import org.candour.engine.Engine;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.proof.ExportFiles;
import org.candour.proof.ExportFiles.Placed;
import org.candour.proof.ExportFiles.Shown;
import org.candour.proof.Leaf;
import org.candour.proof.LeafTree;
import org.candour.proof.Octets;
import org.candour.proof.Row;
import org.candour.proof.SignedHead;
import org.candour.proof.SigningKey;
import org.candour.proof.ValueRow;
import org.candour.tenancy.PartnershipId;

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
record CaseExport(
    PartnershipId p,
    Store.Tx tx,
    PartnershipData data,
    CaseView view,
    Optional<Entry> decision,
    Instant now) {

  byte[] zip(SigningKey key) {
    SignedHead head =
        tx.heads()
            .newest(p)
            .orElseThrow(() -> new IllegalStateException("no head of " + p + " is signed yet"));
    LeafTree tree = new LeafTree();
    tx.heads().leaves(p).forEach(tree::put);
    List<Entry> shown = new Relevant(view, decision).entries();
    // a partly withheld entry is exported as a hash only, because its bytes contain the answers
    Set<Long> places =
        shown.stream()
            .map(Entry::place)
            .filter(place -> !view.partly().contains(place))
            .collect(Collectors.toCollection(HashSet::new));
    places.removeAll(withUnprovenErasures(places));
    List<StoredEntry> stored = tx.journals().of(p, view.id());
    List<Shown> entries = new ArrayList<>();
    stored.forEach(
        e -> entries.add(new Shown(row(e, places.contains(e.place())), Optional.empty())));
    Map<String, List<Shown>> bodies = new TreeMap<>();
    new Sittings(p, tx, data, tree).of(shown).forEach(bodies::put);
    bodies.values().forEach(entries::addAll);
    Set<String> leaves = new TreeSet<>(bodies.keySet());
    leaves.add(Leaf.Kind.JOURNAL.word() + " " + view.id());
    ExportFiles export =
        ExportFiles.begun(p.value(), view.id(), view.reference(), decision.map(Entry::place), now);
    texts(stored, places, export, leaves);
    return export
        .journals(entries, values(places))
        .signed(head, placed(tree, leaves), tx.heads().keys(p))
        .put("READ-ME.txt", ReadMe.text(view.reference(), decision.isPresent()))
        .put("summary.txt", new Summary(view, shown, decision, facts(shown), now).text())
        .zip(key);
  }

  /**
   * Entries with a value that was erased by an entry that the reader may not see in full. They are
   * given by their hash too, because the verifier rejects an erasure that the file does not
   * explain.
   */
  private Set<Long> withUnprovenErasures(Set<Long> places) {
    return data.caseFile(view.id(), now).journal().entries().stream()
        .filter(entry -> !places.contains(entry.place()))
        .flatMap(
            entry ->
                entry.what() instanceof Happening.ValuesErased erasure
                    ? erasure.erased().stream()
                    : Stream.empty())
        .map(Happening.Erasure::place)
        .collect(Collectors.toSet());
  }

  /** Returns the facts as known at the time of the decision, without those erased since. */
  private Facts facts(List<Entry> shown) {
    return decision
        .map(
            d -> {
              List<Entry> before = shown.stream().filter(e -> e.place() < d.place()).toList();
              Instant then = d.stamp().recorded();
              PartnershipData.Journal known =
                  new PartnershipData.Journal(before, Octets.of(new byte[0]));
              return Engine.assess(data.asCaseFile(view.id(), known), then, then).facts();
            })
        .orElseGet(Facts::none);
  }

  static Row row(StoredEntry e, boolean shown) {
    return new Row(
        e.subject(),
        e.place(),
        e.format(),
        e.previous(),
        e.hash(),
        shown ? Optional.of(e.content()) : Optional.empty(),
        Map.of());
  }

  private List<ValueRow> values(Set<Long> places) {
    return tx.journals().values(p, view.id()).stream()
        .filter(v -> places.contains(v.place()))
        .map(
            v ->
                new ValueRow(
                    v.subject(), v.place(), v.id(), v.salt(), v.content(), v.erasedAt(), false))
        .toList();
  }

  /** Adds the framework and calendar versions against which the exported entries were validated. */
  private void texts(
      List<StoredEntry> stored, Set<Long> places, ExportFiles export, Set<String> leaves) {
    List<StoredEntry> shown = stored.stream().filter(e -> places.contains(e.place())).toList();
    Set<Integer> frameworks =
        shown.stream().map(StoredEntry::framework).collect(Collectors.toSet());
    Set<Integer> calendars = shown.stream().map(StoredEntry::calendar).collect(Collectors.toSet());
    for (StoredFramework one : tx.partnerships().frameworks(p)) {
      if (frameworks.contains(one.version())) {
        text(Leaf.Kind.FRAMEWORK, one.version(), one.text(), export, leaves);
      }
    }
    for (StoredCalendar one : tx.partnerships().calendars(p)) {
      if (calendars.contains(one.version())) {
        text(Leaf.Kind.CALENDAR, one.version(), one.body(), export, leaves);
      }
    }
  }

  private static void text(
      Leaf.Kind kind, int version, Octets text, ExportFiles export, Set<String> leaves) {
    export.text(kind, version, text);
    leaves.add(kind.word() + " " + version);
  }

  private static List<Placed> placed(LeafTree tree, Set<String> keys) {
    return keys.stream()
        .filter(key -> tree.index(key) >= 0)
        .map(
            key -> {
              int index = tree.index(key);
              return new Placed(tree.leaves().get(index), index, tree.path(index));
            })
        .toList();
  }
}
