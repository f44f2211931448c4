package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one journal in order: each entry against the previous one, personal values against their
 * salted hashes, and the chain against the signed leaves. It stops at the first invalid entry,
 * since all later ones depend on it.
 */
final class JournalCheck {
  private final String partnership;
  private final Journal journal;
  private final List<StampedLeaf> leaves;
  private final Frontier tree = new Frontier();
  private final Map<String, Long> tombstones = new LinkedHashMap<>();
  private final Map<String, Long> there = new HashMap<>();
  private final Set<String> erasedOnRecord = new HashSet<>();
  private final List<Fault> faults = new ArrayList<>();
  private final Map<Long, Restored> restored = new LinkedHashMap<>();
  private Octets previous = Sha256.START;
  private long place;
  private int nextLeaf;
  private long signedUpTo;
  private boolean broken;
  private long erased;

  /**
   * Creates a verifier for one journal.
   *
   * @param leaves its signed leaves, by sequence number; empty if no head covers it yet
   */
  JournalCheck(String partnership, Journal journal, List<StampedLeaf> leaves) {
    this.partnership = partnership;
    this.journal = journal;
    this.leaves = leaves;
  }

  /** Verifies the next entry and its personal values. */
  void entry(Row row, List<ValueRow> values) {
    if (broken) {
      return;
    }
    place++;
    if (row.place() != place) {
      fault(Fault.Kind.MISSING, "is missing; the next one there is is entry " + row.place() + ".");
      return;
    }
    if (!row.previous().equals(previous)) {
      fault(
          Fault.Kind.UNLINKED,
          place == 1
              ? "does not begin the journal as a first entry does."
              : "does not follow entry "
                  + (place - 1)
                  + ": it was written after another entry than the one that stands there.");
      return;
    }
    if (!row.fits(partnership, place)) {
      fault(Fault.Kind.CHANGED, "its bytes are not those that were written.");
      return;
    }
    row.content().ifPresent(content -> said(row, content, values));
    previous = row.hash();
    tree.add(Merkle.leaf(row.hash()));
    signed();
  }

  private void said(Row row, Octets content, List<ValueRow> values) {
    Said said;
    try {
      said = Said.brief(content);
      columns(row, said);
    } catch (RuntimeException e) {
      fault(Fault.Kind.CHANGED, "its bytes cannot be read as an entry.");
      return;
    }
    reference(said);
    values(said.commitments(), values);
    erasedOnRecord.addAll(said.erased());
    Restored.of(said).ifPresent(one -> restored.put(place, one));
  }

  private void columns(Row row, Said said) {
    Map<String, String> should = said.columns();
    row.columns()
        .forEach(
            (name, stands) -> {
              if (!Said.same(stands, should.getOrDefault(name, ""))) {
                fault(
                    Fault.Kind.COLUMN,
                    "its column “"
                        + name
                        + "” says “"
                        + stands
                        + "”, its bytes say “"
                        + should.get(name)
                        + "”.");
              }
            });
  }

  private void reference(Said said) {
    Optional<String> given = said.reference();
    if (given.isPresent() && !given.equals(journal.reference())) {
      fault(
          Fault.Kind.COUNT,
          "it was opened as "
              + given.get()
              + ", and is listed "
              + journal.reference().map(r -> "as " + r).orElse("nowhere")
              + ".");
    }
  }

  private void values(Map<String, String> commitments, List<ValueRow> values) {
    Map<String, ValueRow> byId = new LinkedHashMap<>();
    values.forEach(value -> byId.put(value.id(), value));
    commitments.forEach((id, commitment) -> value(id, commitment, byId.remove(id)));
    if (!byId.isEmpty()) {
      fault(
          Fault.Kind.VALUE_STRANGE,
          Words.count(byId.size(), "personal value") + " beside it that it says nothing of.");
    }
  }

  private void value(String id, String commitment, @Nullable ValueRow value) {
    if (value == null) {
      fault(
          Fault.Kind.VALUE_MISSING,
          "a personal value that it commits to is gone, and nothing says that it was erased.");
    } else if (value.erased().isPresent()) {
      tombstones.put(id, place);
      erased++;
    } else if (value.salt().isPresent() && value.content().isPresent()) {
      there.put(id, place);
      String is = Sha256.commitment(value.salt().get(), value.content().get()).hex();
      if (!is.equals(commitment)) {
        fault(
            Fault.Kind.VALUE_CHANGED,
            "a personal value beside it is not the one that it commits to.");
      }
    } else if (!value.withheld()) {
      fault(
          Fault.Kind.VALUE_MISSING,
          "a personal value that it commits to is empty, and nothing says that it was erased.");
    }
  }

  /** Compares the chain with every signed leaf up to this sequence number. */
  private void signed() {
    while (nextLeaf < leaves.size() && leaves.get(nextLeaf).leaf().place() <= place) {
      StampedLeaf signed = leaves.get(nextLeaf++);
      Leaf leaf = signed.leaf();
      boolean same =
          leaf.place() == place
              && leaf.hash().equals(previous)
              && leaf.entries().equals(tree.root());
      if (!same) {
        String from = signedUpTo + 1 == place ? "entry " + place : between(signedUpTo + 1, place);
        faults.add(
            new Fault(
                Fault.Kind.REWRITTEN,
                journal.entry(signedUpTo + 1),
                signedUpTo + 1,
                "the chain holds, but "
                    + signed.head()
                    + " holds another: "
                    + from
                    + " was written anew after it was signed."));
        broken = true;
        return;
      }
      signedUpTo = place;
    }
  }

  private static String between(long first, long last) {
    return "one of the entries " + first + " to " + last;
  }

  private void fault(Fault.Kind kind, String says) {
    faults.add(new Fault(kind, journal.entry(place), place, says));
    broken = true;
  }

  /** Runs the final checks after the last entry and returns all violations. */
  List<Fault> end() {
    if (!broken) {
      if (nextLeaf < leaves.size()) {
        cut(leaves.get(leaves.size() - 1));
      }
      erasures();
    }
    return faults;
  }

  private void cut(StampedLeaf last) {
    long gone = last.leaf().place() - place;
    faults.add(
        new Fault(
            Fault.Kind.CUT,
            journal.entry(place + 1),
            place + 1,
            (place == 0 ? "the journal is empty" : "the journal ends at entry " + place)
                + ", and "
                + last.head()
                + " holds "
                + last.leaf().place()
                + ": the last "
                + Words.count(gone, "entry")
                + (gone == 1 ? " was" : " were")
                + " cut off."));
  }

  private void erasures() {
    tombstones.forEach(
        (id, at) -> {
          if (!erasedOnRecord.contains(id)) {
            faults.add(
                new Fault(
                    Fault.Kind.ERASED_UNRECORDED,
                    journal.entry(at),
                    at,
                    "a personal value beside it was erased, and no entry says by whom and why."));
          }
        });
    erasedOnRecord.stream()
        .filter(there::containsKey)
        .sorted()
        .forEach(
            id ->
                faults.add(
                    new Fault(
                        Fault.Kind.NOT_ERASED,
                        journal.entry(there.getOrDefault(id, 0L)),
                        there.getOrDefault(id, 0L),
                        "a personal value that was erased stands beside it.")));
  }

  /** Returns the database restores recorded in the journal that the service signed at the time. */
  List<Restored> restored() {
    return restored.entrySet().stream()
        .filter(one -> !broken && one.getValue().signed(one.getKey(), leaves))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the number of entries read, up to the first invalid one. */
  long entries() {
    return place;
  }

  /** Returns the number of valid entries not yet covered by a signed tree head. */
  long unsigned() {
    return broken ? 0 : place - signedUpTo;
  }

  /** Returns the number of erased personal values. */
  long erased() {
    return erased;
  }

  /** Returns the number of personal values that match their salted hashes. */
  long values() {
    return there.size();
  }

  /** Returns the last hash of the chain. */
  Octets last() {
    return previous;
  }

  /** Returns the Merkle root of its entries. */
  Octets root() {
    return tree.root();
  }
}
