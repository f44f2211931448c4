package org.candour.proof;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The audit trail's hash functions. They deliberately duplicate the code that appends entries, so
 * that a bug there is detected rather than repeated. A test verifies that the two agree.
 */
final class Sha256 {
  /** The predecessor hash of a journal's first entry and of a partnership's first head. */
  static final ByteString START = ByteString.of(new byte[32]);

  private static final ThreadLocal<MessageDigest> DIGEST =
      ThreadLocal.withInitial(Sha256::newDigest);

  private Sha256() {}

  static ByteString of(byte[]... parts) {
    MessageDigest digest = DIGEST.get();
    digest.reset();
    for (byte[] part : parts) {
      digest.update(part);
    }
    return ByteString.of(digest.digest());
  }

  /**
   * Hashes an entry: the previous hash, the partnership and subject (each with a four-byte length
   * prefix), the eight-byte sequence number, the four-byte format and the stored bytes.
   */
  static ByteString entry(
      ByteString previous,
      String partnership,
      String subject,
      long sequence,
      int format,
      ByteString stored) {
    return of(
        previous.raw(),
        lengthPrefixed(partnership),
        lengthPrefixed(subject),
        ByteBuffer.allocate(12).putLong(sequence).putInt(format).array(),
        stored.raw());
  }

  /** Hashes a personal value's salt followed by its content. */
  static ByteString commitment(ByteString salt, ByteString content) {
    return of(salt.raw(), content.raw());
  }

  private static byte[] lengthPrefixed(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array();
  }

  private static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
