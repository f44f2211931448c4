package org.candour.persistence.whole;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.proof.Octets;
import org.candour.proof.PublicKeyOf;
import org.candour.proof.SigningKey;

/**
 * The signature over all that a backup, or a file with a whole partnership, holds, by the key that
 * signs its record. The names of people and the lists are no part of the record: only this tells
 * that somebody changed them, and the manifest alike.
 */
final class WholeSeal {
  /** Where it stands in what the file says of itself. Earlier releases wrote none. */
  private static final String SEAL = "seal";

  private static final String BEGINS = "A whole partnership, exported by Candour\n";

  /** Whether the file is as it was exported. */
  enum State {
    HOLDS,
    BROKEN,
    /** It has none, or of a key that its record does not know. */
    UNKNOWN
  }

  private WholeSeal() {}

  /**
   * Writes it into what a file says of itself.
   *
   * @param files every other file in it with its hash
   */
  static void set(ObjectNode about, Map<String, String> files, SigningKey key) {
    about.put(SEAL, key.known().id() + " " + key.sign(text(about, files)).hex());
  }

  /** How it stands by the keys that the record was signed with. */
  static State of(JsonNode about, Map<String, String> files, List<PublicKeyOf> keys) {
    String[] seal = about.path(SEAL).asText().split(" ", 2);
    ObjectNode plain = about.deepCopy();
    plain.remove(SEAL);
    return keys.stream()
        .filter(key -> seal.length == 2 && key.id().equals(seal[0]))
        .findFirst()
        .map(
            key ->
                seal[1].matches("([0-9a-f]{2})+")
                        && key.holds(text(plain, files), Octets.hex(seal[1]))
                    ? State.HOLDS
                    : State.BROKEN)
        .orElse(State.UNKNOWN);
  }

  private static Octets text(ObjectNode about, Map<String, String> files) {
    StringBuilder text = new StringBuilder(BEGINS).append(about).append('\n');
    Map<String, String> others = new TreeMap<>(files);
    others.remove(WholeFile.ABOUT);
    others.forEach((name, hash) -> text.append(hash).append("  ").append(name).append('\n'));
    return Octets.utf8(text.toString());
  }
}
