package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;
import org.candour.proof.VerificationKey;

/**
 * The signature over all contents of a backup or export, made with the key that signs the audit
 * trail.
 *
 * <p>People's names and the projections are outside the audit trail, so only this signature detects
 * a change to them when the manifest was altered to match.
 */
final class ArchiveSignature {
  /** The metadata field for the signature. Earlier releases wrote none. */
  private static final String SEAL = "seal";

  private static final String CONTENT_PREFIX = "A whole partnership, exported by Candour\n";

  /** The result of verifying the signature. */
  enum State {
    HOLDS,
    BROKEN,
    /** There is no signature, or its key is unknown. */
    UNKNOWN
  }

  private ArchiveSignature() {}

  /**
   * Signs the archive and adds the signature to its metadata.
   *
   * @param files the hash of every other file, by name
   */
  static void sign(ObjectNode about, Map<String, String> files, SigningKey key) {
    about.put(SEAL, key.publicKey().id() + " " + key.sign(signedContent(about, files)).hex());
  }

  static boolean isSigned(JsonNode about) {
    return about.has(SEAL);
  }

  /** Verifies the signature against the audit trail's signing keys. */
  static State of(JsonNode about, Map<String, String> files, List<VerificationKey> keys) {
    String[] seal = about.path(SEAL).asText().split(" ", 2);
    ObjectNode plain = about.deepCopy();
    plain.remove(SEAL);
    return keys.stream()
        .filter(key -> seal.length == 2 && key.id().equals(seal[0]))
        .findFirst()
        .map(
            key ->
                seal[1].matches("([0-9a-f]{2})+")
                        && key.verify(signedContent(plain, files), ByteString.hex(seal[1]))
                    ? State.HOLDS
                    : State.BROKEN)
        .orElse(State.UNKNOWN);
  }

  private static ByteString signedContent(ObjectNode about, Map<String, String> files) {
    StringBuilder text = new StringBuilder(CONTENT_PREFIX).append(about).append('\n');
    Map<String, String> others = new TreeMap<>(files);
    others.remove(PartnershipArchiveFormat.ABOUT);
    others.forEach((name, hash) -> text.append(hash).append("  ").append(name).append('\n'));
    return ByteString.utf8(text.toString());
  }
}
