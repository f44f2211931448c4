package org.candour.engine.assessment;

import java.util.List;

/**
 * A review as it stood when it moved to another version of the policy, or an outside body sent its
 * decision back.
 *
 * @param retired the steps that were then completed or late, and that no longer count as such
 */
public record FormerVersion(ReviewStatus review, List<StepStatus> retired) {
  public FormerVersion {
    retired = List.copyOf(retired);
  }
}
