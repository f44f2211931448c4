package org.candour.proof;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** An immutable byte sequence with value equality, for data that is stored, hashed or signed. */
public final class ByteString {
  private final byte[] content;

  private ByteString(byte[] content) {
    this.content = content;
  }

  /** Copies the array. */
  public static ByteString of(byte[] content) {
    return new ByteString(content.clone());
  }

  /** Encodes text as UTF-8. */
  public static ByteString utf8(String text) {
    return new ByteString(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Decodes hexadecimal digits.
   *
   * @throws IllegalArgumentException if they are not valid hex
   */
  public static ByteString hex(String digits) {
    return new ByteString(HexFormat.of().parseHex(digits));
  }

  /** Returns a copy of the bytes. */
  public byte[] array() {
    return content.clone();
  }

  /**
   * Returns the internal array without copying, for hashing within this package. It must not be
   * modified.
   */
  byte[] raw() {
    return content;
  }

  /** Encodes the bytes as lower-case hex. */
  public String hex() {
    return HexFormat.of().formatHex(content);
  }

  /** Decodes the bytes as UTF-8. */
  public String utf8() {
    return new String(content, StandardCharsets.UTF_8);
  }

  public ByteString sha256() {
    return Sha256.of(content);
  }

  public int length() {
    return content.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ByteString octets && Arrays.equals(content, octets.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return content.length + " bytes";
  }
}
