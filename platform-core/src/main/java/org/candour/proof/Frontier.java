package org.candour.proof;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * Calculates the root of an append-only Merkle tree incrementally. It stores one hash per complete
 * subtree, so a million leaves need about twenty hashes.
 */
public final class Frontier {
  private final Deque<Octets> whole = new ArrayDeque<>();
  private long size;

  /** Appends a leaf hash. */
  public void add(Octets leaf) {
    Octets hash = leaf;
    for (long n = size; (n & 1) == 1; n >>= 1) {
      hash = Merkle.node(whole.removeLast(), hash);
    }
    whole.addLast(hash);
    size++;
  }

  public long size() {
    return size;
  }

  /** Returns the root over the leaves added so far. */
  public Octets root() {
    if (size == 0) {
      return Sha256.of();
    }
    Iterator<Octets> fromTheRight = whole.descendingIterator();
    Octets root = fromTheRight.next();
    while (fromTheRight.hasNext()) {
      root = Merkle.node(fromTheRight.next(), root);
    }
    return root;
  }
}
