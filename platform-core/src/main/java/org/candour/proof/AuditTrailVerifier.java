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
public final class AuditTrailVerifier {
  /** The maximum number of violations reported. More than this indicates a general problem. */
  private static final int MAX_REPORTED = 50;

  private final AuditTrailSnapshot snapshot;
  private final ExternalHeadStore headStore;
  private final List<IntegrityViolation> violations = new ArrayList<>();
  private final Map<String, JournalIdentity> broken = new LinkedHashMap<>();
  private final Set<String> read = new HashSet<>();
  private final List<RestoreEntry> restored = new ArrayList<>();
  private final List<String> explained = new ArrayList<>();
  private long entries;
  private long refusals;
  private long values;
  private long erased;
  private long unsigned;

  private AuditTrailVerifier(AuditTrailSnapshot snapshot, ExternalHeadStore headStore) {
    this.snapshot = snapshot;
    this.headStore = headStore;
  }

  /** Runs all checks. The report notes if there was no external copy to compare with. */
  public static VerificationReport of(
      AuditTrailSnapshot auditTrailSnapshot, ExternalHeadStore externalHeadStore) {
    return new AuditTrailVerifier(auditTrailSnapshot, externalHeadStore).run();
  }

  private VerificationReport run() {
    TreeHeadVerifier heads = new TreeHeadVerifier(snapshot, headStore);
    heads.run().forEach(this::addViolation);
    checkTexts(heads);
    checkJournals();
    violations.replaceAll(this::explained);
    checkMissingJournals(heads);
    checkLostHeads(heads);
    new ProjectionVerifier(snapshot, !restored.isEmpty()).run().forEach(this::addViolation);
    return new VerificationReport(
        "Partnership " + snapshot.partnership(), found(heads), violations, notes(heads));
  }

  /**
   * Checks whether a restore explains the external heads missing from the database; otherwise they
   * were removed.
   */
  private void checkLostHeads(TreeHeadVerifier heads) {
    for (ExternalHeadStore.LostHeads lost : heads.lost()) {
      Optional<RestoreEntry> why =
          restored.stream()
              .filter(restoreEntry -> heads.isKeyKnownExternally() && restoreEntry.explains(lost))
              .findFirst();
      if (why.isPresent()) {
        explained.add(why.get().describe(lost));
      } else if (headStore.justRestored()) {
        explained.add(
            "The database was restored from a backup, and the service has not been"
                + " started since. Start it and verify again: the audit trail will then"
                + " record which signed heads were lost.");
        return;
      } else {
        violations.add(0, heads.externalMismatch(lost));
        return;
      }
    }
  }

  private void addViolation(IntegrityViolation violation) {
    if (violations.size() < MAX_REPORTED) {
      violations.add(violation);
    }
  }

  private List<String> found(TreeHeadVerifier heads) {
    List<String> found = new ArrayList<>();
    found.add(
        VerificationText.count(entries, "entry")
            + " in "
            + VerificationText.count(read.size(), "journal")
            + ", "
            + VerificationText.count(values, "personal value")
            + " and "
            + VerificationText.count(erased, "tombstone")
            + " read; "
            + VerificationText.count(heads.count(), "signed head")
            + ".");
    if (refusals > 0) {
      found.add(
          VerificationText.count(refusals, "entry")
              + VerificationText.choose(
                  refusals,
                  " is a refusal, in a chain of its own.",
                  " are refusals, in a chain of their own."));
    }
    heads
        .newest()
        .ifPresent(
            signedTreeHead ->
                found.add(
                    "The newest valid signed head is number "
                        + signedTreeHead.head().counter()
                        + " of "
                        + VerificationText.timestamp(signedTreeHead.head().made())
                        + ", by key "
                        + signedTreeHead.head().key()
                        + "."));
    return found;
  }

  private List<String> notes(TreeHeadVerifier heads) {
    List<String> notes = new ArrayList<>(explained);
    if (unsigned > 0) {
      notes.add(
          VerificationText.count(unsigned, "entry")
              + VerificationText.choose(unsigned, " is", " are")
              + " not yet covered by a signed head.");
    }
    if (!headStore.isAvailable()) {
      notes.add(
          "The heads were not compared with a copy outside the database, so anyone"
              + " with the signing key could have rewritten all of them.");
    } else if (heads.count() > headStore.lastCounter()) {
      notes.add(
          "Outside the database there are heads up to "
              + headStore.lastCounter()
              + "; newer ones were not compared.");
    }
    return notes;
  }

  private void checkTexts(TreeHeadVerifier heads) {
    Map<String, AuditTrailSnapshot.Text> storedTexts = new HashMap<>();
    for (AuditTrailSnapshot.Text text : snapshot.texts()) {
      storedTexts.put(text.leaf().key(), text);
      if (!Sha256.of(text.content().raw()).equals(text.leaf().hash())) {
        addViolation(
            textViolation(text.leaf(), "is not the text that was published: its hash differs."));
      }
    }
    for (MerkleLeaf leaf : heads.tree().leaves()) {
      if (leaf.kind() != MerkleLeaf.Kind.JOURNAL) {
        AuditTrailSnapshot.Text text = storedTexts.get(leaf.key());
        if (text == null) {
          addViolation(textViolation(leaf, "is missing, and was signed."));
        } else if (!text.leaf().hash().equals(leaf.hash())) {
          addViolation(textViolation(leaf, "differs from the text that was signed."));
        }
      }
    }
  }

  private static IntegrityViolation textViolation(MerkleLeaf leaf, String message) {
    return new IntegrityViolation(
        IntegrityViolation.Kind.TEXT,
        (leaf.kind() == MerkleLeaf.Kind.FRAMEWORK ? "Framework version " : "Calendar version ")
            + leaf.id(),
        0,
        message);
  }

  /** Verifies the journals, prefetching the next parts on another thread. */
  private void checkJournals() {
    ExecutorService reader = Executors.newSingleThreadExecutor();
    try {
      Optional<JournalVerifier> open = Optional.empty();
      Optional<JournalIdentity> of = Optional.empty();
      Future<List<AuditTrailSnapshot.Part>> coming = reader.submit(snapshot::next);
      for (List<AuditTrailSnapshot.Part> parts = await(coming);
          !parts.isEmpty();
          parts = await(coming)) {
        coming = reader.submit(snapshot::next);
        for (AuditTrailSnapshot.Part part : parts) {
          if (!of.map(part.journal()::equals).orElse(false)) {
            finishJournal(open, of);
            of = Optional.of(part.journal());
            open =
                Optional.of(
                    new JournalVerifier(snapshot.partnership(), part.journal(), part.leaves()));
          }
          open.ifPresent(check -> entries(check, part));
        }
      }
      finishJournal(open, of);
    } finally {
      reader.shutdownNow();
    }
  }

  private static List<AuditTrailSnapshot.Part> await(Future<List<AuditTrailSnapshot.Part>> coming) {
    try {
      return coming.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("Cannot read the audit trail: " + e.getCause(), e);
    }
  }

  private static void entries(JournalVerifier check, AuditTrailSnapshot.Part part) {
    int at = 0;
    for (AuditEntryRow row : part.rows()) {
      int from = at;
      while (at < part.values().size() && part.values().get(at).sequence() <= row.sequence()) {
        at++;
      }
      check.checkEntry(row, part.values().subList(from, at));
    }
  }

  private void finishJournal(Optional<JournalVerifier> open, Optional<JournalIdentity> of) {
    if (open.isEmpty() || of.isEmpty()) {
      return;
    }
    JournalVerifier check = open.get();
    JournalIdentity journal = of.get();
    read.add(journal.id());
    for (IntegrityViolation violation : check.finish()) {
      addViolation(violation);
      broken.put(violation.where(), journal);
    }
    entries += check.entries();
    refusals += journal.kind().equals(JournalIdentity.REFUSALS) ? check.entries() : 0;
    values += check.values();
    erased += check.erased();
    unsigned += check.unsigned();
    if (journal.kind().equals(JournalIdentity.PARTNERSHIP)) {
      restored.addAll(check.restored());
    }
  }

  /** Reports signed journals that are missing entirely. */
  private void checkMissingJournals(TreeHeadVerifier heads) {
    for (MerkleLeaf leaf : heads.tree().leaves()) {
      if (leaf.kind() == MerkleLeaf.Kind.JOURNAL && !read.contains(leaf.id())) {
        addViolation(
            new IntegrityViolation(
                IntegrityViolation.Kind.CUT,
                "The journal of " + leaf.id(),
                0,
                "it is gone; "
                    + VerificationText.count(leaf.sequence(), "entry")
                    + " of it "
                    + VerificationText.choose(leaf.sequence(), "was", "were")
                    + " signed."));
      }
    }
  }

  private IntegrityViolation explained(IntegrityViolation violation) {
    boolean chain =
        violation.kind() == IntegrityViolation.Kind.CHANGED
            || violation.kind() == IntegrityViolation.Kind.UNLINKED
            || violation.kind() == IntegrityViolation.Kind.REWRITTEN
            || violation.kind() == IntegrityViolation.Kind.MISSING;
    return Optional.ofNullable(broken.get(violation.where()))
        .filter(journal -> chain)
        .flatMap(
            j ->
                new MovedEntryDetector(snapshot.partnership(), j, snapshot.allEntries(j.id()))
                    .explain(violation))
        .orElse(violation);
  }
}
