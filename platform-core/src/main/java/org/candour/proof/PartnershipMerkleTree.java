package org.candour.proof;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The Merkle tree over a partnership's leaves, in key order. The root is updated incrementally,
 * because verification replays years of heads that each change only a few leaves.
 */
public final class PartnershipMerkleTree {
  private final List<String> keys = new ArrayList<>();
  private final List<MerkleLeaf> leaves = new ArrayList<>();
  private final List<List<ByteString>> levels = new ArrayList<>();
  private final TreeSet<Integer> changed = new TreeSet<>();
  private int changedFrom = Integer.MAX_VALUE;
  private long entries;

  public PartnershipMerkleTree() {
    levels.add(new ArrayList<>());
  }

  /** Inserts a leaf, replacing any with the same key. */
  public void put(MerkleLeaf leaf) {
    int at = Collections.binarySearch(keys, leaf.key());
    if (at >= 0) {
      entries -= count(leaves.get(at));
      leaves.set(at, leaf);
      levels.get(0).set(at, leaf.leafHash());
      changed.add(at);
    } else {
      int into = -at - 1;
      keys.add(into, leaf.key());
      leaves.add(into, leaf);
      levels.get(0).add(into, leaf.leafHash());
      changedFrom = Math.min(changedFrom, into);
    }
    entries += count(leaf);
  }

  private static long count(MerkleLeaf leaf) {
    return leaf.kind() == MerkleLeaf.Kind.JOURNAL ? leaf.sequence() : 0;
  }

  public int size() {
    return leaves.size();
  }

  /** Returns the total number of entries in all journals. */
  public long entries() {
    return entries;
  }

  /** Returns the leaves in key order. */
  public List<MerkleLeaf> leaves() {
    return Collections.unmodifiableList(leaves);
  }

  /** Returns the zero-based index of the leaf with this key, or -1. */
  public int index(String key) {
    return Math.max(-1, Collections.binarySearch(keys, key));
  }

  /** Returns the inclusion path of the leaf at this index. */
  public List<ByteString> path(int index) {
    return Merkle.path(levels.get(0), index);
  }

  /** Returns the root, recalculating only the changed nodes. */
  public ByteString root() {
    if (leaves.isEmpty()) {
      return Sha256.of();
    }
    SortedSet<Integer> below = new TreeSet<>(changed);
    int from = changedFrom;
    int level = 0;
    for (; levels.get(level).size() > 1; level++) {
      below = updateParentLevel(level, below, from);
      from = from == Integer.MAX_VALUE ? from : from / 2;
    }
    while (levels.size() > level + 1) {
      levels.remove(levels.size() - 1);
    }
    changed.clear();
    changedFrom = Integer.MAX_VALUE;
    return levels.get(level).get(0);
  }

  /** Updates the parent level and returns its changed indexes. */
  private SortedSet<Integer> updateParentLevel(int level, SortedSet<Integer> below, int from) {
    List<ByteString> under = levels.get(level);
    if (levels.size() == level + 1) {
      levels.add(new ArrayList<>());
    }
    List<ByteString> over = levels.get(level + 1);
    int size = (under.size() + 1) / 2;
    SortedSet<Integer> above = new TreeSet<>();
    below.forEach(i -> above.add(i / 2));
    for (int i = Math.min(from / 2, over.size()); i < size; i++) {
      above.add(i);
    }
    for (int i : above) {
      ByteString hash =
          2 * i + 1 < under.size()
              ? Merkle.node(under.get(2 * i), under.get(2 * i + 1))
              : under.get(2 * i);
      if (i < over.size()) {
        over.set(i, hash);
      } else {
        over.add(hash);
      }
    }
    return above;
  }
}
