package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies a partnership's signed tree heads in order. Each must link to the previous one, be
 * signed by a known key, match the root of the leaves at that time and match the external copy.
 */
final class TreeHeadVerifier {
  private static final int BATCH_SIZE = 500;

  private final AuditTrailSnapshot snapshot;
  private final ExternalHeadStore headStore;
  private final Map<String, VerificationKey> keys = new HashMap<>();
  private final PartnershipMerkleTree tree = new PartnershipMerkleTree();
  private final List<IntegrityViolation> violations = new ArrayList<>();
  private ByteString previous = TreeHead.start();
  private long counter;
  private Optional<IntegrityViolation> differs = Optional.empty();
  private Optional<SignedTreeHead> newest = Optional.empty();

  TreeHeadVerifier(AuditTrailSnapshot snapshot, ExternalHeadStore headStore) {
    this.snapshot = snapshot;
    this.headStore = headStore;
  }

  /**
   * Returns the violation of the first invalid head, since later heads depend on it. A mismatch
   * with the external copy is held back until the journals have been read.
   */
  List<IntegrityViolation> run() {
    snapshot.keys().stream().filter(VerificationKey::hasValidId).forEach(k -> keys.put(k.id(), k));
    headStore
        .keys()
        .ifPresent(
            known -> {
              List<String> trusted = known.stream().map(VerificationKey::id).toList();
              keys.keySet().retainAll(trusted);
            });
    for (List<SignedTreeHead> batch = snapshot.heads(0, BATCH_SIZE);
        !batch.isEmpty() && violations.isEmpty();
        batch = snapshot.heads(counter, BATCH_SIZE)) {
      check(batch);
    }
    if (violations.isEmpty()) {
      checkForRemovedHeads();
    }
    return violations;
  }

  private void check(List<SignedTreeHead> batch) {
    Map<Long, List<MerkleLeaf>> leaves = new HashMap<>();
    snapshot
        .leaves(counter + 1, batch.get(batch.size() - 1).head().counter())
        .forEach(l -> leaves.computeIfAbsent(l.counter(), c -> new ArrayList<>()).add(l.leaf()));
    for (SignedTreeHead signed : batch) {
      check(signed, leaves.getOrDefault(signed.head().counter(), List.of()));
      if (!violations.isEmpty()) {
        return;
      }
    }
  }

  private void check(SignedTreeHead signed, List<MerkleLeaf> leaves) {
    TreeHead head = signed.head();
    counter++;
    if (head.counter() != counter) {
      addViolation(
          IntegrityViolation.Kind.HEAD,
          "is missing; the next one present is signed head " + head.counter());
    } else if (!head.partnership().equals(snapshot.partnership())) {
      addViolation(IntegrityViolation.Kind.HEAD, "belongs to another partnership");
    } else if (!head.previous().equals(previous)) {
      addViolation(IntegrityViolation.Kind.HEAD, "does not follow the one before it");
    } else if (!Optional.ofNullable(keys.get(head.key()))
        .map(key -> key.hasSigned(signed))
        .orElse(false)) {
      addViolation(IntegrityViolation.Kind.SIGNATURE, "is not signed by a known key");
    } else {
      leaves.forEach(tree::put);
      if (!tree.root().equals(head.root())
          || tree.size() != head.leaves()
          || tree.entries() != head.entries()) {
        addViolation(
            IntegrityViolation.Kind.HEAD,
            "does not match the stored Merkle leaves of the journals");
      }
      if (violations.isEmpty()) {
        headStore.describeMismatch(signed).ifPresent(this::differs);
      }
      previous = head.hash();
      newest = Optional.of(signed);
    }
  }

  /** Detects heads that exist externally but were removed from the database. */
  private void checkForRemovedHeads() {
    long lastExternal = headStore.lastCounter();
    if (lastExternal > counter) {
      counter++;
      differs("is missing in the database; outside it there are heads up to " + lastExternal);
      counter--;
    }
  }

  private void differs(String message) {
    if (differs.isEmpty()) {
      differs =
          Optional.of(
              new IntegrityViolation(
                  IntegrityViolation.Kind.OUTSIDE,
                  "Signed head " + counter,
                  counter,
                  message + "."));
    }
  }

  /**
   * Returns whether the newest head's key is known outside the database. An attacker with write
   * access to the database could add their own key there.
   */
  boolean isKeyKnownExternally() {
    return newest
        .map(signedTreeHead -> headStore.knowsKey(signedTreeHead.head().key()))
        .orElse(false);
  }

  /** Returns the external heads that are missing from the database, in the order they were lost. */
  List<ExternalHeadStore.LostHeads> lost() {
    return differs
        .map(first -> headStore.lostAfter(first.sequence() - 1))
        .orElseGet(headStore::lost);
  }

  /** Returns the violation for a mismatch between the external copy and the database. */
  IntegrityViolation externalMismatch(ExternalHeadStore.LostHeads heads) {
    return differs.orElseGet(
        () ->
            new IntegrityViolation(
                IntegrityViolation.Kind.OUTSIDE,
                "Signed head " + (heads.kept() + 1),
                heads.kept() + 1,
                "was replaced, and no signed entry says that the database was restored."));
  }

  private void addViolation(IntegrityViolation.Kind kind, String message) {
    if (violations.isEmpty()) {
      violations.add(
          new IntegrityViolation(kind, "Signed head " + counter, counter, message + "."));
    }
  }

  PartnershipMerkleTree tree() {
    return tree;
  }

  Optional<SignedTreeHead> newest() {
    return newest;
  }

  long count() {
    return counter;
  }
}
