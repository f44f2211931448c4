package org.candour.proof;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * An Ed25519 public key that verifies signed tree heads.
 *
 * @param id the first 16 hex digits of the SHA-256 of {@code encoded}
 * @param encoded the key as an X.509 SubjectPublicKeyInfo
 */
public record PublicKeyOf(String id, Octets encoded) {
  private static final int ID = 16;

  /** Creates a key and derives its id. */
  public static PublicKeyOf of(Octets encoded) {
    return new PublicKeyOf(Sha256.of(encoded.raw()).hex().substring(0, ID), encoded);
  }

  /** Returns whether the id matches the key. */
  public boolean wellNamed() {
    return of(encoded).id().equals(id);
  }

  /** Verifies a signature over these bytes. */
  public boolean holds(Octets content, Octets signature) {
    try {
      PublicKey key =
          KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded.array()));
      Signature check = Signature.getInstance("Ed25519");
      check.initVerify(key);
      check.update(content.raw());
      return check.verify(signature.array());
    } catch (GeneralSecurityException e) {
      return false; // a key or signature of another type is simply invalid
    }
  }

  /** Verifies a head's signature. */
  public boolean signed(SignedHead it) {
    return holds(Octets.utf8(it.head().text()), it.signature());
  }

  /** Formats the key as a line with its id and Base64 encoding. */
  public String line() {
    return id + " " + Base64.getEncoder().encodeToString(encoded.raw()) + "\n";
  }

  /**
   * Parses a file of keys, one per line.
   *
   * @throws IllegalArgumentException if a line is malformed or its id does not match its key
   */
  public static List<PublicKeyOf> parse(String file) {
    List<PublicKeyOf> keys = new ArrayList<>();
    for (String line : file.lines().filter(l -> !l.isBlank()).toList()) {
      int space = line.indexOf(' ');
      PublicKeyOf key =
          of(Octets.of(Base64.getDecoder().decode(line.substring(space + 1).strip())));
      if (space < 0 || !key.id().equals(line.substring(0, space))) {
        throw new IllegalArgumentException("a line of keys does not name its key: " + line);
      }
      keys.add(key);
    }
    return keys;
  }
}
