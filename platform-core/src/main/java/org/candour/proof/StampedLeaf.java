package org.candour.proof;

import java.time.Instant;

/** A leaf with the counter and time of the first tree head that includes it. */
public record StampedLeaf(long counter, Instant made, MerkleLeaf leaf) {
  String describeHead() {
    return "signed head " + counter + " of " + VerificationText.timestamp(made);
  }
}
