package org.candour.application.common.policytext;

import java.util.List;
import org.candour.application.common.store.policy.PolicyText;

/**
 * A partnership's policy with the changes of a newer bundled version applied to it.
 *
 * @param version the number of the bundled version, which is independent of the partnership's own
 *     version numbers
 * @param notes the summary of each bundled version that the policy lacks, oldest first
 * @param bundled the text of that bundled version
 * @param merged the result, which keeps every change that the partnership made itself
 * @param conflicts the parts that both changed. {@code newest} is the partnership's value, which is
 *     kept; {@code mine} is the bundled value, which is left out
 */
public record BundledUpdate(
    int version,
    List<String> notes,
    String bundled,
    PolicyText merged,
    List<PolicyTextService.MergeConflict> conflicts) {
  public BundledUpdate {
    notes = List.copyOf(notes);
    conflicts = List.copyOf(conflicts);
  }
}
