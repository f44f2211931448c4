package org.candour.application.policy.casemigration;

import java.util.List;
import org.candour.engine.dryrun.CaseDifference;

/**
 * What a policy text would change in the live cases, without identifying any of them.
 *
 * @param cases the differences in each case that was tried
 * @param complete whether every live case was tried
 */
public record LiveCaseEffects(List<List<CaseDifference>> cases, boolean complete) {
  public LiveCaseEffects {
    cases = List.copyOf(cases);
  }
}
