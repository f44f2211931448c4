package org.candour.domain.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The hash chain of a journal. Each link is the SHA-256 of the previous hash, the entry's position
 * and its stored bytes.
 */
public final class HashChain {
  private static final byte[] START = new byte[32];

  private HashChain() {}

  /** Returns the predecessor hash of a journal's first entry: 32 zero bytes. */
  public static byte[] start() {
    return START.clone();
  }

  /**
   * Calculates an entry's hash. It covers the partnership and subject, so an entry cannot be moved
   * to another journal.
   */
  public static byte[] next(
      byte[] previous,
      String partnership,
      String subject,
      long sequence,
      int format,
      byte[] stored) {
    MessageDigest digest = sha256();
    digest.update(previous);
    updateWithText(digest, partnership);
    updateWithText(digest, subject);
    digest.update(ByteBuffer.allocate(12).putLong(sequence).putInt(format).array());
    return digest.digest(stored);
  }

  /** Calculates the salted SHA-256 that the journal stores instead of a personal value. */
  public static byte[] commitment(byte[] salt, byte[] content) {
    MessageDigest digest = sha256();
    digest.update(salt);
    return digest.digest(content);
  }

  private static void updateWithText(MessageDigest digest, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update(ByteBuffer.allocate(4).putInt(bytes.length).array());
    digest.update(bytes);
  }

  /** Returns a new SHA-256 digest. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
