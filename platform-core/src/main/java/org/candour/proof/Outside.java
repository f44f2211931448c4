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
public final class Outside {
  private final boolean known;
  private final Map<Long, SignedHead> heads = new HashMap<>();
  private final List<Lost> lost = new ArrayList<>();
  private final Set<SignedHead> before = new HashSet<>();
  private final Optional<List<PublicKeyOf>> keys;
  private long last;
  private boolean justRestored;

  private Outside(boolean known, List<SignedHead> all, Optional<List<PublicKeyOf>> keys) {
    this.known = known;
    this.keys = keys;
    for (SignedHead one : all) {
      if (!one.equals(heads.get(one.head().counter()))) {
        next(one);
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
  public record Lost(long kept, SignedHead newest) {
    private Lost noLaterThan(long other) {
      return new Lost(Math.min(kept, other), newest);
    }
  }

  /** Adds a head. If it continues from an earlier head, those in between are marked as lost. */
  private void next(SignedHead one) {
    long kept = one.head().counter() - 1;
    if (kept < last) {
      List<Lost> all = lostAfter(kept);
      lost.clear();
      lost.addAll(all);
      for (long gone = kept + 1; gone <= last; gone++) {
        head(gone).ifPresent(before::add);
        heads.remove(gone);
      }
    }
    heads.put(one.head().counter(), one);
    last = one.head().counter();
  }

  /** Returns all lost ranges, assuming that the audit trail continues from this counter. */
  public List<Lost> lostAfter(long kept) {
    List<Lost> all = new ArrayList<>(lost.stream().map(one -> one.noLaterThan(kept)).toList());
    head(last).filter(newest -> last > kept).ifPresent(n -> all.add(new Lost(kept, n)));
    return all;
  }

  /** Returns the ranges already known to be lost. */
  List<Lost> lost() {
    return List.copyOf(lost);
  }

  /** Returns whether this head was lost in a restore. */
  boolean wasLost(SignedHead signed) {
    return before.contains(signed);
  }

  /** Returns the instance for when there is no external copy. */
  public static Outside none() {
    return new Outside(false, List.of(), Optional.empty());
  }

  /** Creates an instance from these heads and, optionally, trusted keys. */
  public static Outside of(List<SignedHead> heads, Optional<List<PublicKeyOf>> keys) {
    return new Outside(true, heads, keys);
  }

  /** Sets whether the database was restored and the service has not started since. */
  Outside restored(boolean since) {
    justRestored = since;
    return this;
  }

  boolean justRestored() {
    return justRestored;
  }

  /** Returns whether there is an external copy to compare with. */
  public boolean known() {
    return known;
  }

  /** Returns the trusted keys, if any were supplied. */
  Optional<List<PublicKeyOf>> keys() {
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
                Stream.concat(heads.values().stream(), before.stream())
                    .anyMatch(one -> one.head().key().equals(id)));
  }

  /** Returns the newest head's counter, or 0 if there is none. */
  public long last() {
    return last;
  }

  public Optional<SignedHead> head(long counter) {
    return Optional.ofNullable(heads.get(counter));
  }

  /**
   * Describes how this head differs from the external one. Empty if they match or it is newer than
   * all external heads.
   */
  Optional<String> differs(SignedHead signed) {
    long counter = signed.head().counter();
    if (!known || counter > last) {
      return Optional.empty();
    }
    return head(counter)
        .map(there -> there.equals(signed) ? "" : "is another one than outside the database")
        .or(() -> Optional.of("is missing outside the database, where later ones are"))
        .filter(says -> !says.isEmpty());
  }
}
