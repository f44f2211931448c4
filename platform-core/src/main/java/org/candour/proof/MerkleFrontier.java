package org.candour.proof;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * Calculates the root of an append-only Merkle tree incrementally. It stores one hash per complete
 * subtree, so a million leaves need about twenty hashes.
 */
public final class MerkleFrontier {
  private final Deque<ByteString> subtreeRoots = new ArrayDeque<>();
  private long size;

  /** Appends a leaf hash. */
  public void add(ByteString leaf) {
    ByteString hash = leaf;
    for (long n = size; (n & 1) == 1; n >>= 1) {
      hash = Merkle.node(subtreeRoots.removeLast(), hash);
    }
    subtreeRoots.addLast(hash);
    size++;
  }

  public long size() {
    return size;
  }

  /** Returns the root over the leaves added so far. */
  public ByteString root() {
    if (size == 0) {
      return Sha256.of();
    }
    Iterator<ByteString> fromTheRight = subtreeRoots.descendingIterator();
    ByteString root = fromTheRight.next();
    while (fromTheRight.hasNext()) {
      root = Merkle.node(fromTheRight.next(), root);
    }
    return root;
  }
}
