package org.candour.application.common.store;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Generates ids of 26 letters and digits. New ids sort by their millisecond of creation, so that
 * indexes grow at one end.
 */
public final class Ids {
  private static final char[] ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz".toCharArray();
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int TIME_LENGTH = 10;
  private static final int RANDOM_LENGTH = 16;

  private Ids() {}

  public static String next(Instant now) {
    byte[] randomBytes = new byte[RANDOM_LENGTH];
    RANDOM.nextBytes(randomBytes);
    return of(now.toEpochMilli(), randomBytes);
  }

  /** Returns a deterministic id for a timestamp and content. */
  public static String of(Instant at, byte[] content) {
    return of(at.toEpochMilli(), ByteString.of(content).sha256().array());
  }

  private static String of(long at, byte[] rest) {
    char[] id = new char[TIME_LENGTH + RANDOM_LENGTH];
    long millis = at;
    for (int i = TIME_LENGTH - 1; i >= 0; i--) {
      id[i] = ALPHABET[(int) (millis & 31)];
      millis >>>= 5;
    }
    for (int i = 0; i < RANDOM_LENGTH; i++) {
      id[TIME_LENGTH + i] = ALPHABET[rest[i] & 31];
    }
    return new String(id);
  }

  /** Returns the millisecond at which an id was generated. */
  public static Instant createdAt(String id) {
    long millis = 0;
    for (char digit : id.substring(0, TIME_LENGTH).toCharArray()) {
      millis = millis * ALPHABET.length + Arrays.binarySearch(ALPHABET, digit);
    }
    return Instant.ofEpochMilli(millis);
  }

  /** Returns the deterministic id of a body's journal. */
  public static String ofBody(String body) {
    return derived("body:" + body);
  }

  private static String derived(String from) {
    byte[] hash = ByteString.utf8(from).sha256().array();
    char[] id = new char[TIME_LENGTH + RANDOM_LENGTH];
    id[0] = 'z';
    for (int i = 1; i < id.length; i++) {
      id[i] = ALPHABET[hash[i] & 31];
    }
    return new String(id);
  }

  /** Returns the deterministic id of a partnership's own journal. */
  public static String ofPartnership(PartnershipId partnership) {
    return derived("partnership:" + partnership.value());
  }
}
