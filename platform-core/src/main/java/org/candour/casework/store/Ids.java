package org.candour.casework.store;

import java.security.SecureRandom;
import java.time.Instant;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Generates ids of 26 letters and digits. New ids sort by their millisecond of creation, so that
 * indexes grow at one end.
 */
public final class Ids {
  private static final char[] LETTERS = "0123456789abcdefghjkmnpqrstvwxyz".toCharArray();
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int TIME = 10;
  private static final int CHANCE = 16;

  private Ids() {}

  public static String next(Instant now) {
    byte[] chance = new byte[CHANCE];
    RANDOM.nextBytes(chance);
    return of(now.toEpochMilli(), chance);
  }

  /** Returns a deterministic id for a timestamp and content. */
  public static String of(Instant at, byte[] thing) {
    return of(at.toEpochMilli(), Octets.of(thing).sha256().array());
  }

  private static String of(long at, byte[] rest) {
    char[] id = new char[TIME + CHANCE];
    long millis = at;
    for (int i = TIME - 1; i >= 0; i--) {
      id[i] = LETTERS[(int) (millis & 31)];
      millis >>>= 5;
    }
    for (int i = 0; i < CHANCE; i++) {
      id[TIME + i] = LETTERS[rest[i] & 31];
    }
    return new String(id);
  }

  /** Returns the deterministic id of a body's journal. */
  public static String ofBody(String body) {
    return derived("body:" + body);
  }

  private static String derived(String from) {
    byte[] hash = Octets.utf8(from).sha256().array();
    char[] id = new char[TIME + CHANCE];
    id[0] = 'z';
    for (int i = 1; i < id.length; i++) {
      id[i] = LETTERS[hash[i] & 31];
    }
    return new String(id);
  }

  /** Returns the deterministic id of a partnership's own journal. */
  public static String ofPartnership(PartnershipId p) {
    return derived("partnership:" + p.value());
  }
}
