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
public final class LeafTree {
  private final List<String> keys = new ArrayList<>();
  private final List<Leaf> leaves = new ArrayList<>();
  private final List<List<Octets>> levels = new ArrayList<>();
  private final TreeSet<Integer> changed = new TreeSet<>();
  private int changedFrom = Integer.MAX_VALUE;
  private long entries;

  public LeafTree() {
    levels.add(new ArrayList<>());
  }

  /** Inserts a leaf, replacing any with the same key. */
  public void put(Leaf leaf) {
    int at = Collections.binarySearch(keys, leaf.key());
    if (at >= 0) {
      entries -= count(leaves.get(at));
      leaves.set(at, leaf);
      levels.get(0).set(at, leaf.hashed());
      changed.add(at);
    } else {
      int into = -at - 1;
      keys.add(into, leaf.key());
      leaves.add(into, leaf);
      levels.get(0).add(into, leaf.hashed());
      changedFrom = Math.min(changedFrom, into);
    }
    entries += count(leaf);
  }

  private static long count(Leaf leaf) {
    return leaf.kind() == Leaf.Kind.JOURNAL ? leaf.place() : 0;
  }

  public int size() {
    return leaves.size();
  }

  /** Returns the total number of entries in all journals. */
  public long entries() {
    return entries;
  }

  /** Returns the leaves in key order. */
  public List<Leaf> leaves() {
    return Collections.unmodifiableList(leaves);
  }

  /** Returns the zero-based index of the leaf with this key, or -1. */
  public int index(String key) {
    return Math.max(-1, Collections.binarySearch(keys, key));
  }

  /** Returns the inclusion path of the leaf at this index. */
  public List<Octets> path(int index) {
    return Merkle.path(levels.get(0), index);
  }

  /** Returns the root, recalculating only the changed nodes. */
  public Octets root() {
    if (leaves.isEmpty()) {
      return Sha256.of();
    }
    SortedSet<Integer> below = new TreeSet<>(changed);
    int from = changedFrom;
    int level = 0;
    for (; levels.get(level).size() > 1; level++) {
      below = up(level, below, from);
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
  private SortedSet<Integer> up(int level, SortedSet<Integer> below, int from) {
    List<Octets> under = levels.get(level);
    if (levels.size() == level + 1) {
      levels.add(new ArrayList<>());
    }
    List<Octets> over = levels.get(level + 1);
    int size = (under.size() + 1) / 2;
    SortedSet<Integer> above = new TreeSet<>();
    below.forEach(i -> above.add(i / 2));
    for (int i = Math.min(from / 2, over.size()); i < size; i++) {
      above.add(i);
    }
    for (int i : above) {
      Octets hash =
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
