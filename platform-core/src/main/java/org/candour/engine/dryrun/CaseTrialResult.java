package org.candour.engine.dryrun;

import java.util.List;
import org.candour.domain.rule.Reason;

/**
 * The result of a dry run on one open case.
 *
 * @param there whether the case already uses the version, or has nothing left to do
 * @param against the reasons why it cannot migrate now; empty if it can
 * @param differences what would change. If it cannot migrate, these are only the quorums that it
 *     would lose
 */
public record CaseTrialResult(
    boolean there, List<Reason> against, List<CaseDifference> differences) {
  public CaseTrialResult {
    against = List.copyOf(against);
    differences = List.copyOf(differences);
  }
}
