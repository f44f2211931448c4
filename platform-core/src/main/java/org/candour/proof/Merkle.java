package org.candour.proof;

import java.util.ArrayList;
import java.util.List;

/**
 * The Merkle tree of RFC 6962, section 2.1, with SHA-256. A leaf is hashed with prefix byte 0 and a
 * node with prefix byte 1. A tree is split at the largest power of two below its leaf count. An
 * inclusion path lists the sibling hashes from the bottom up.
 */
public final class Merkle {
  private static final byte[] LEAF = {0};
  private static final byte[] NODE = {1};

  private Merkle() {}

  /** Returns the hash of a leaf with this content. */
  public static Octets leaf(Octets content) {
    return Sha256.of(LEAF, content.raw());
  }

  static Octets node(Octets left, Octets right) {
    return Sha256.of(NODE, left.raw(), right.raw());
  }

  /**
   * Returns the root over these leaf hashes. The root of an empty tree is the SHA-256 of no bytes.
   */
  public static Octets root(List<Octets> leaves) {
    Frontier frontier = new Frontier();
    leaves.forEach(frontier::add);
    return frontier.root();
  }

  /** Returns the inclusion path of the leaf at a zero-based index. */
  public static List<Octets> path(List<Octets> leaves, int index) {
    List<Octets> path = new ArrayList<>();
    List<Octets> level = leaves;
    int at = index;
    while (level.size() > 1) {
      int beside = at ^ 1;
      if (beside < level.size()) {
        path.add(level.get(beside));
      }
      level = above(level);
      at /= 2;
    }
    return path;
  }

  private static List<Octets> above(List<Octets> level) {
    List<Octets> above = new ArrayList<>();
    for (int i = 0; i < level.size(); i += 2) {
      above.add(i + 1 < level.size() ? node(level.get(i), level.get(i + 1)) : level.get(i));
    }
    return above;
  }

  /**
   * Verifies an inclusion proof for a leaf hash against the root of a tree of this size (RFC 9162,
   * section 2.1.3.2).
   */
  public static boolean leads(Octets leaf, long index, long size, List<Octets> path, Octets root) {
    if (index < 0 || index >= size) {
      return false;
    }
    long at = index;
    long last = size - 1;
    Octets hash = leaf;
    for (Octets beside : path) {
      if (last == 0) {
        return false;
      }
      if ((at & 1) == 1 || at == last) {
        hash = node(beside, hash);
        while ((at & 1) == 0 && at != 0) {
          at >>= 1;
          last >>= 1;
        }
      } else {
        hash = node(hash, beside);
      }
      at >>= 1;
      last >>= 1;
    }
    return last == 0 && hash.equals(root);
  }
}
