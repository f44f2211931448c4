package org.candour.proof;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A leaf of a partnership's Merkle tree, describing one journal or published text. Its hashed
 * content is {@link #line}.
 *
 * @param id the subject of a journal, or the version of a text
 * @param place the journal's entry count; 1 for a text
 * @param hash the hash of the journal's last entry, or the SHA-256 of the text
 * @param entries the Merkle root of the journal's entry hashes in sequence; for a text, its hash
 *     again
 */
public record Leaf(Kind kind, String id, long place, Octets hash, Octets entries)
    implements Comparable<Leaf> {
  private static final String BEGINS = "candour-leaf 1";
  private static final Pattern LINE =
      Pattern.compile(
          BEGINS
              + " (calendar|framework|journal) ([0-9A-Za-z-]{1,26}) ([1-9][0-9]{0,17})"
              + " ([0-9a-f]{64}) ([0-9a-f]{64})");

  /** The kinds of leaf, in tree order. */
  public enum Kind {
    CALENDAR,
    FRAMEWORK,
    JOURNAL;

    /** Returns the code used in a leaf's line. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Kind of(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }

  /** Creates the leaf of a published text. */
  public static Leaf ofText(Kind kind, int version, Octets sha256) {
    return new Leaf(kind, Integer.toString(version), 1, sha256, sha256);
  }

  /** Returns the leaf's unique key. Leaves are ordered by comparing keys character by character. */
  public String key() {
    return kind.word() + " " + id;
  }

  /** Returns the canonical line, without a line terminator. */
  public String line() {
    return String.join(" ", BEGINS, key(), Long.toString(place), hash.hex(), entries.hex());
  }

  /**
   * Parses a leaf.
   *
   * @throws IllegalArgumentException unless the line is in the format of {@link #line}
   */
  public static Leaf parse(String line) {
    Matcher is = LINE.matcher(line);
    if (!is.matches()) {
      throw new IllegalArgumentException("no leaf of format 1: " + line);
    }
    return new Leaf(
        Kind.of(is.group(1)),
        is.group(2),
        Long.parseLong(is.group(3)),
        Octets.hex(is.group(4)),
        Octets.hex(is.group(5)));
  }

  /** Returns the leaf's hash in the tree. */
  public Octets hashed() {
    return Merkle.leaf(Octets.utf8(line()));
  }

  @Override
  public int compareTo(Leaf other) {
    return Comparator.comparing(Leaf::key).compare(this, other);
  }
}
