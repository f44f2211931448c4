package org.candour.proof;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/**
 * An Ed25519 public key that verifies signed tree heads.
 *
 * @param id the first 16 hex digits of the SHA-256 of {@code encoded}
 * @param encoded the key as an X.509 SubjectPublicKeyInfo
 */
public record VerificationKey(String id, ByteString encoded) {
  private static final int ID_LENGTH = 16;

  /** Creates a key and derives its id. */
  public static VerificationKey of(ByteString encoded) {
    return new VerificationKey(Sha256.of(encoded.raw()).hex().substring(0, ID_LENGTH), encoded);
  }

  /** Returns whether the id matches the key. */
  public boolean hasValidId() {
    return of(encoded).id().equals(id);
  }

  /** Verifies a signature over these bytes. */
  public boolean verify(ByteString content, ByteString signature) {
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
  public boolean hasSigned(SignedTreeHead signedTreeHead) {
    return verify(ByteString.utf8(signedTreeHead.head().text()), signedTreeHead.signature());
  }

  /** Formats the key as a line with its id and Base64 encoding. */
  public String line() {
    return id + " " + Base64.getEncoder().encodeToString(encoded.raw()) + "\n";
  }

  /**
   * Parses a file of keys: one per line, or the JSON that the service publishes.
   *
   * @throws IllegalArgumentException if it is malformed or an id does not match its key
   */
  public static List<VerificationKey> parse(String file) {
    return file.stripLeading().startsWith("{")
        ? parseJson(file)
        : file.lines().filter(line -> !line.isBlank()).map(VerificationKey::parseLine).toList();
  }

  private static List<VerificationKey> parseJson(String file) {
    List<MinimalJsonParser.Node> keys = MinimalJsonParser.parse(file).field("keys").items();
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("the file lists no keys. Save /api/record/keys again.");
    }
    return keys.stream().map(key -> parseLine(key.text("id") + " " + key.text("encoded"))).toList();
  }

  private static VerificationKey parseLine(String line) {
    int space = line.indexOf(' ');
    VerificationKey key =
        of(ByteString.of(Base64.getDecoder().decode(line.substring(space + 1).strip())));
    if (space < 0 || !key.id().equals(line.substring(0, space))) {
      throw new IllegalArgumentException("key id does not match its key: " + line);
    }
    return key;
  }
}
