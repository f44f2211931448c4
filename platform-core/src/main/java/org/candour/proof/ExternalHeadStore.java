package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The copy of a partnership's signed tree heads and public keys held outside the database, where an
 * attacker with database access cannot change it.
 */
public final class ExternalHeadStore {
  private final boolean known;
  private final Map<Long, SignedTreeHead> heads = new HashMap<>();
  private final List<LostHeads> lost = new ArrayList<>();
  private final Set<SignedTreeHead> lostHeads = new HashSet<>();
  private final Optional<List<VerificationKey>> keys;
  private long last;
  private boolean justRestored;

  private ExternalHeadStore(
      boolean known, List<SignedTreeHead> all, Optional<List<VerificationKey>> keys) {
    this.known = known;
    this.keys = keys;
    for (SignedTreeHead signedTreeHead : all) {
      if (!signedTreeHead.equals(heads.get(signedTreeHead.head().counter()))) {
        add(signedTreeHead);
      }
    }
  }

  /**
   * A range of signed heads lost when the database was restored from a backup and continued from an
   * earlier head.
   *
   * @param kept the counter of the last head that survived; 0 if none did
   * @param newest the last head that was lost
   */
  public record LostHeads(long kept, SignedTreeHead newest) {
    private LostHeads noLaterThan(long other) {
      return new LostHeads(Math.min(kept, other), newest);
    }
  }

  /** Adds a head. If it continues from an earlier head, those in between are marked as lost. */
  private void add(SignedTreeHead signedTreeHead) {
    long kept = signedTreeHead.head().counter() - 1;
    if (kept < last) {
      List<LostHeads> all = lostAfter(kept);
      lost.clear();
      lost.addAll(all);
      for (long gone = kept + 1; gone <= last; gone++) {
        head(gone).ifPresent(lostHeads::add);
        heads.remove(gone);
      }
    }
    heads.put(signedTreeHead.head().counter(), signedTreeHead);
    last = signedTreeHead.head().counter();
  }

  /** Returns all lost ranges, assuming that the audit trail continues from this counter. */
  public List<LostHeads> lostAfter(long kept) {
    List<LostHeads> all =
        new ArrayList<>(lost.stream().map(lostHeads -> lostHeads.noLaterThan(kept)).toList());
    head(last).filter(newest -> last > kept).ifPresent(n -> all.add(new LostHeads(kept, n)));
    return all;
  }

  /** Returns the ranges already known to be lost. */
  List<LostHeads> lost() {
    return List.copyOf(lost);
  }

  /** Returns whether this head was lost in a restore. */
  boolean wasLost(SignedTreeHead signed) {
    return lostHeads.contains(signed);
  }

  /** Returns the instance for when there is no external copy. */
  public static ExternalHeadStore none() {
    return new ExternalHeadStore(false, List.of(), Optional.empty());
  }

  /** Creates an instance from these heads and, optionally, trusted keys. */
  public static ExternalHeadStore of(
      List<SignedTreeHead> heads, Optional<List<VerificationKey>> keys) {
    return new ExternalHeadStore(true, heads, keys);
  }

  /** Sets whether the database was restored and the service has not started since. */
  ExternalHeadStore restored(boolean since) {
    justRestored = since;
    return this;
  }

  boolean justRestored() {
    return justRestored;
  }

  /** Returns whether there is an external copy to compare with. */
  public boolean isAvailable() {
    return known;
  }

  /** Returns the trusted keys, if any were supplied. */
  Optional<List<VerificationKey>> keys() {
    return keys;
  }

  /**
   * Returns whether the key is trusted or, if no keys were supplied, whether it signed any of the
   * heads.
   */
  boolean knowsKey(String id) {
    return keys.map(all -> all.stream().anyMatch(key -> key.id().equals(id)))
        .orElseGet(
            () ->
                Stream.concat(heads.values().stream(), lostHeads.stream())
                    .anyMatch(signedTreeHead -> signedTreeHead.head().key().equals(id)));
  }

  /** Returns the newest head's counter, or 0 if there is none. */
  public long lastCounter() {
    return last;
  }

  public Optional<SignedTreeHead> head(long counter) {
    return Optional.ofNullable(heads.get(counter));
  }

  /**
   * Describes how this head differs from the external one. Empty if they match or it is newer than
   * all external heads.
   */
  Optional<String> describeMismatch(SignedTreeHead signed) {
    long counter = signed.head().counter();
    if (!known || counter > last) {
      return Optional.empty();
    }
    return head(counter)
        .map(
            signedTreeHead ->
                signedTreeHead.equals(signed) ? "" : "differs from the copy outside the database")
        .or(
            () ->
                Optional.of("is missing from the copy outside the database, which has later heads"))
        .filter(message -> !message.isEmpty());
  }
}
