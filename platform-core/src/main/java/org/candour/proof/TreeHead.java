package org.candour.proof;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A tree head (as in RFC 6962) over a partnership's whole audit trail: the Merkle root of all its
 * leaves and the hash of the previous head. The signature covers {@link #text} in UTF-8.
 *
 * @param counter starts at 1 and has no gaps
 * @param made the creation time, in UTC to the microsecond
 * @param leaves the number of leaves
 * @param entries the total number of entries in all journals
 * @param previous the SHA-256 of the previous head's text; zeros for the first
 * @param key the id of the signing key
 */
public record TreeHead(
    String partnership,
    long counter,
    Instant made,
    long leaves,
    long entries,
    ByteString root,
    ByteString previous,
    String key) {
  private static final List<String> NAMES =
      List.of("partnership", "counter", "made", "leaves", "entries", "root", "previous", "key");
  private static final String FORMAT_LINE = "candour-head 1";
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  /** Returns the predecessor hash of a partnership's first head. */
  public static ByteString start() {
    return Sha256.START;
  }

  /** Returns the text that is hashed and signed: nine newline-terminated lines. */
  public String text() {
    List<String> values =
        List.of(
            partnership,
            Long.toString(counter),
            made.toString(),
            Long.toString(leaves),
            Long.toString(entries),
            root.hex(),
            previous.hex(),
            key);
    StringBuilder text = new StringBuilder(FORMAT_LINE).append('\n');
    for (int i = 0; i < values.size(); i++) {
      text.append(NAMES.get(i)).append(' ').append(values.get(i)).append('\n');
    }
    return text.toString();
  }

  /** Returns the SHA-256 of the text, which the next head refers to. */
  public ByteString hash() {
    return Sha256.of(ByteString.utf8(text()).raw());
  }

  /**
   * Parses a head.
   *
   * @throws IllegalArgumentException unless the text is exactly in the format of {@link #text}
   */
  public static TreeHead parse(String text) {
    String[] lines = text.split("\n", -1);
    if (lines.length != NAMES.size() + 2 || !lines[0].equals(FORMAT_LINE)) {
      throw new IllegalArgumentException("not a format 1 signed head");
    }
    String[] values = new String[NAMES.size()];
    for (int i = 0; i < values.length; i++) {
      String name = NAMES.get(i) + " ";
      if (!lines[i + 1].startsWith(name)) {
        throw new IllegalArgumentException("the line “" + name.strip() + "” is missing");
      }
      values[i] = lines[i + 1].substring(name.length());
    }
    TreeHead head = of(values);
    if (!head.text().equals(text)) {
      throw new IllegalArgumentException("signed head is not in canonical form");
    }
    return head;
  }

  private static TreeHead of(String[] values) {
    try {
      return new TreeHead(
          values[0],
          Long.parseLong(values[1]),
          Instant.parse(values[2]),
          Long.parseLong(values[3]),
          Long.parseLong(values[4]),
          hash(values[5]),
          hash(values[6]),
          values[7]);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(values[2] + " is not a timestamp", e);
    }
  }

  private static ByteString hash(String digits) {
    Matcher matcher = HASH.matcher(digits);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(digits + " is not a hexadecimal SHA-256 hash");
    }
    return ByteString.hex(digits);
  }
}
