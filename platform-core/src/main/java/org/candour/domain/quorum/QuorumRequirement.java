package org.candour.domain.quorum;

import java.util.List;

/**
 * One requirement of a quorum, with its current status.
 *
 * @param metBy the names of the attendees who count towards it
 * @param message the status, as a sentence
 * @param toMend what is still missing, phrased to follow "you need"
 * @param representative whether it requires one person from a party rather than a number of members
 */
public record QuorumRequirement(
    String label,
    int needed,
    int presentCount,
    List<String> metBy,
    String message,
    String toMend,
    boolean representative) {
  public QuorumRequirement {
    metBy = List.copyOf(metBy);
  }

  public boolean met() {
    return presentCount >= needed;
  }
}
