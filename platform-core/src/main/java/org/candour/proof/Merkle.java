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
  public static ByteString leaf(ByteString content) {
    return Sha256.of(LEAF, content.raw());
  }

  static ByteString node(ByteString left, ByteString right) {
    return Sha256.of(NODE, left.raw(), right.raw());
  }

  /** Returns the inclusion path of the leaf at a zero-based index. */
  public static List<ByteString> path(List<ByteString> leaves, int index) {
    List<ByteString> path = new ArrayList<>();
    List<ByteString> level = leaves;
    int at = index;
    while (level.size() > 1) {
      int sibling = at ^ 1;
      if (sibling < level.size()) {
        path.add(level.get(sibling));
      }
      level = parentLevel(level);
      at /= 2;
    }
    return path;
  }

  private static List<ByteString> parentLevel(List<ByteString> level) {
    List<ByteString> above = new ArrayList<>();
    for (int i = 0; i < level.size(); i += 2) {
      above.add(i + 1 < level.size() ? node(level.get(i), level.get(i + 1)) : level.get(i));
    }
    return above;
  }

  /**
   * Verifies an inclusion proof for a leaf hash against the root of a tree of this size (RFC 9162,
   * section 2.1.3.2).
   */
  public static boolean verifyInclusion(
      ByteString leaf, long index, long size, List<ByteString> path, ByteString root) {
    if (index < 0 || index >= size) {
      return false;
    }
    long at = index;
    long last = size - 1;
    ByteString hash = leaf;
    for (ByteString sibling : path) {
      if (last == 0) {
        return false;
      }
      if ((at & 1) == 1 || at == last) {
        hash = node(sibling, hash);
        while ((at & 1) == 0 && at != 0) {
          at >>= 1;
          last >>= 1;
        }
      } else {
        hash = node(hash, sibling);
      }
      at >>= 1;
      last >>= 1;
    }
    return last == 0 && hash.equals(root);
  }
}
