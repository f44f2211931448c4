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
 * @param sequence the journal's entry count; 1 for a text
 * @param hash the hash of the journal's last entry, or the SHA-256 of the text
 * @param entries the Merkle root of the journal's entry hashes in sequence; for a text, its hash
 *     again
 */
public record MerkleLeaf(Kind kind, String id, long sequence, ByteString hash, ByteString entries)
    implements Comparable<MerkleLeaf> {
  private static final String FORMAT_PREFIX = "candour-leaf 1";
  private static final Pattern LINE =
      Pattern.compile(
          FORMAT_PREFIX
              + " (calendar|framework|journal) ([0-9A-Za-z-]{1,26}) ([1-9][0-9]{0,17})"
              + " ([0-9a-f]{64}) ([0-9a-f]{64})");

  /** The kinds of leaf, in tree order. */
  public enum Kind {
    CALENDAR,
    FRAMEWORK,
    JOURNAL;

    /** Returns the code used in a leaf's line. */
    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Kind of(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }

  /** Creates the leaf of a published text. */
  public static MerkleLeaf ofText(Kind kind, int version, ByteString sha256) {
    return new MerkleLeaf(kind, Integer.toString(version), 1, sha256, sha256);
  }

  /** Returns the leaf's unique key. Leaves are ordered by comparing keys character by character. */
  public String key() {
    return kind.code() + " " + id;
  }

  /** Returns the canonical line, without a line terminator. */
  public String line() {
    return String.join(
        " ", FORMAT_PREFIX, key(), Long.toString(sequence), hash.hex(), entries.hex());
  }

  /**
   * Parses a leaf.
   *
   * @throws IllegalArgumentException unless the line is in the format of {@link #line}
   */
  public static MerkleLeaf parse(String line) {
    Matcher matcher = LINE.matcher(line);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not a format 1 Merkle leaf: " + line);
    }
    return new MerkleLeaf(
        Kind.of(matcher.group(1)),
        matcher.group(2),
        Long.parseLong(matcher.group(3)),
        ByteString.hex(matcher.group(4)),
        ByteString.hex(matcher.group(5)));
  }

  /** Returns the leaf's hash in the tree. */
  public ByteString leafHash() {
    return Merkle.leaf(ByteString.utf8(line()));
  }

  @Override
  public int compareTo(MerkleLeaf other) {
    return Comparator.comparing(MerkleLeaf::key).compare(this, other);
  }
}
