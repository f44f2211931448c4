package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Verifies a partnership's whole audit trail: its signed tree heads, published texts, journals with
 * their personal values, and case list.
 */
public final class PartnershipCheck {
  /** The maximum number of violations reported. More than this indicates a general problem. */
  private static final int MOST = 50;

  private final Holdings holdings;
  private final Outside outside;
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, Journal> broken = new LinkedHashMap<>();
  private final Set<String> read = new HashSet<>();
  private final List<Restored> restored = new ArrayList<>();
  private final List<String> explained = new ArrayList<>();
  private long entries;
  private long refusals;
  private long values;
  private long erased;
  private long unsigned;

  private PartnershipCheck(Holdings holdings, Outside outside) {
    this.holdings = holdings;
    this.outside = outside;
  }

  /** Runs all checks. The report notes if there was no external copy to compare with. */
  public static Checked of(Holdings holdings, Outside outside) {
    return new PartnershipCheck(holdings, outside).run();
  }

  private Checked run() {
    HeadsCheck heads = new HeadsCheck(holdings, outside);
    heads.run().forEach(this::fault);
    texts(heads);
    journals();
    faults.replaceAll(this::explained);
    gone(heads);
    outside(heads);
    new ListCheck(holdings).run().forEach(this::fault);
    return new Checked("Partnership " + holdings.partnership(), found(heads), faults, notes(heads));
  }

  /**
   * Checks whether a restore explains the external heads missing from the database; otherwise they
   * were removed.
   */
  private void outside(HeadsCheck heads) {
    for (Outside.Lost lost : heads.lost()) {
      Optional<Restored> why =
          restored.stream().filter(one -> heads.isVouchedFor() && one.explains(lost)).findFirst();
      if (why.isPresent()) {
        explained.add(why.get().says(lost));
      } else if (outside.justRestored()) {
        explained.add(
            "The database was restored from a backup, and the service was not started since. Start"
                + " it and check again: then the record says which signed heads were lost.");
        return;
      } else {
        faults.add(0, heads.differing(lost));
        return;
      }
    }
  }

  private void fault(Fault fault) {
    if (faults.size() < MOST) {
      faults.add(fault);
    }
  }

  private List<String> found(HeadsCheck heads) {
    List<String> found = new ArrayList<>();
    found.add(
        Words.count(entries, "entry")
            + " in "
            + Words.count(read.size(), "journal")
            + ", "
            + Words.count(values, "personal value")
            + " and "
            + Words.count(erased, "tombstone")
            + " read; "
            + Words.count(heads.count(), "signed head")
            + ".");
    if (refusals > 0) {
      found.add(
          Words.count(refusals, "entry")
              + (refusals == 1
                  ? " is a refusal, in a chain of its own."
                  : " are refusals, in a chain of their own."));
    }
    heads
        .newest()
        .ifPresent(
            it ->
                found.add(
                    "The newest signed head that holds is number "
                        + it.head().counter()
                        + " of "
                        + Words.moment(it.head().made())
                        + ", by key "
                        + it.head().key()
                        + "."));
    return found;
  }

  private List<String> notes(HeadsCheck heads) {
    List<String> notes = new ArrayList<>(explained);
    if (unsigned > 0) {
      notes.add(
          Words.count(unsigned, "entry")
              + (unsigned == 1 ? " is" : " are")
              + " in no signed head yet.");
    }
    if (!outside.known()) {
      notes.add(
          "The heads were not compared with a copy outside the database, so whoever holds the"
              + " signing key could have written all of them anew.");
    } else if (heads.count() > outside.last()) {
      notes.add(
          "Outside the database there are heads up to "
              + outside.last()
              + "; newer ones were not compared.");
    }
    return notes;
  }

  private void texts(HeadsCheck heads) {
    Map<String, Holdings.Text> there = new HashMap<>();
    for (Holdings.Text text : holdings.texts()) {
      there.put(text.leaf().key(), text);
      if (!Sha256.of(text.content().raw()).equals(text.leaf().hash())) {
        fault(text(text.leaf(), "is not the text that was published: its hash differs."));
      }
    }
    for (Leaf leaf : heads.tree().leaves()) {
      if (leaf.kind() != Leaf.Kind.JOURNAL) {
        Holdings.Text text = there.get(leaf.key());
        if (text == null) {
          fault(text(leaf, "is missing, and was signed."));
        } else if (!text.leaf().hash().equals(leaf.hash())) {
          fault(text(leaf, "is another text than was signed."));
        }
      }
    }
  }

  private static Fault text(Leaf leaf, String says) {
    return new Fault(
        Fault.Kind.TEXT,
        (leaf.kind() == Leaf.Kind.FRAMEWORK ? "Framework version " : "Calendar version ")
            + leaf.id(),
        0,
        says);
  }

  /** Verifies the journals, prefetching the next parts on another thread. */
  private void journals() {
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try {
      Optional<JournalCheck> open = Optional.empty();
      Optional<Journal> of = Optional.empty();
      Future<List<Holdings.Part>> coming = reader.submit(holdings::next);
      for (List<Holdings.Part> parts = take(coming); !parts.isEmpty(); parts = take(coming)) {
        coming = reader.submit(holdings::next);
        for (Holdings.Part part : parts) {
          if (!of.map(part.journal()::equals).orElse(false)) {
            end(open, of);
            of = Optional.of(part.journal());
            open =
                Optional.of(
                    new JournalCheck(holdings.partnership(), part.journal(), part.leaves()));
          }
          open.ifPresent(check -> entries(check, part));
        }
      }
      end(open, of);
    } finally {
      reader.shutdownNow();
    }
  }

  private static List<Holdings.Part> take(Future<List<Holdings.Part>> coming) {
    try {
      return coming.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the record could not be read: " + e.getCause(), e);
    }
  }

  private static void entries(JournalCheck check, Holdings.Part part) {
    int at = 0;
    for (Row row : part.rows()) {
      int from = at;
      while (at < part.values().size() && part.values().get(at).place() <= row.place()) {
        at++;
      }
      check.entry(row, part.values().subList(from, at));
    }
  }

  private void end(Optional<JournalCheck> open, Optional<Journal> of) {
    if (open.isEmpty() || of.isEmpty()) {
      return;
    }
    JournalCheck check = open.get();
    Journal journal = of.get();
    read.add(journal.id());
    for (Fault fault : check.end()) {
      fault(fault);
      broken.put(fault.where(), journal);
    }
    entries += check.entries();
    refusals += journal.kind().equals(Journal.REFUSALS) ? check.entries() : 0;
    values += check.values();
    erased += check.erased();
    unsigned += check.unsigned();
    if (journal.kind().equals(Journal.PARTNERSHIP)) {
      restored.addAll(check.restored());
    }
  }

  /** Reports signed journals that are missing entirely. */
  private void gone(HeadsCheck heads) {
    for (Leaf leaf : heads.tree().leaves()) {
      if (leaf.kind() == Leaf.Kind.JOURNAL && !read.contains(leaf.id())) {
        fault(
            new Fault(
                Fault.Kind.CUT,
                "The journal of " + leaf.id(),
                0,
                "it is gone; "
                    + Words.count(leaf.place(), "entry")
                    + " of it "
                    + (leaf.place() == 1 ? "was" : "were")
                    + " signed."));
      }
    }
  }

  private Fault explained(Fault fault) {
    boolean chain =
        fault.kind() == Fault.Kind.CHANGED
            || fault.kind() == Fault.Kind.UNLINKED
            || fault.kind() == Fault.Kind.REWRITTEN
            || fault.kind() == Fault.Kind.MISSING;
    return Optional.ofNullable(broken.get(fault.where()))
        .filter(journal -> chain)
        .flatMap(j -> new Moved(holdings.partnership(), j, holdings.whole(j.id())).explain(fault))
        .orElse(fault);
  }
}
