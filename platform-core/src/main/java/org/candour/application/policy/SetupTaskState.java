package org.candour.application.policy;

import java.util.Set;
import org.candour.proof.ByteString;

/**
 * The state of a partnership's policy setup tasks.
 *
 * @param begun whether the partnership started from a template, which leaves choices to it
 * @param acceptedUnchanged the hashes of the sentences that have been reviewed and left unchanged
 */
public record SetupTaskState(boolean begun, Set<ByteString> acceptedUnchanged) {
  public SetupTaskState {
    acceptedUnchanged = Set.copyOf(acceptedUnchanged);
  }

  /** Returns the hash that identifies a sentence. A reworded sentence has to be reviewed again. */
  public static ByteString sentenceHash(String about, String message) {
    return ByteString.utf8(about + "\n" + message).sha256();
  }
}
