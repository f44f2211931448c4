package org.candour.casework.opening;

import java.util.Set;
import org.candour.proof.Octets;

/**
 * The state of a partnership's policy setup tasks.
 *
 * @param begun whether the partnership started from a template, which leaves choices to it
 * @param asItIs the hashes of the sentences that have been reviewed and left unchanged
 */
public record LeftToThem(boolean begun, Set<Octets> asItIs) {
  public LeftToThem {
    asItIs = Set.copyOf(asItIs);
  }

  /** Returns the hash that identifies a sentence. A reworded sentence has to be reviewed again. */
  public static Octets sentence(String about, String says) {
    return Octets.utf8(about + "\n" + says).sha256();
  }
}
