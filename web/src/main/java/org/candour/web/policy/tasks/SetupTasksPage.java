package org.candour.web.policy.tasks;

import java.util.List;
import java.util.stream.Stream;

/**
 * View model of the business unit's setup checklist.
 *
 * @param here the URL of this page
 * @param policy the URL of the policy page
 * @param policySteps the parts of the policy to check
 * @param launchSteps what it takes to put the policy into use
 * @param refer the URL of the referral form
 */
public record SetupTasksPage(
    String here,
    String policy,
    List<SetupStep> policySteps,
    List<SetupStep> launchSteps,
    List<SetupStep> existingWork,
    String refer,
    OpenQuestions open) {

  public SetupTasksPage {
    policySteps = List.copyOf(policySteps);
    launchSteps = List.copyOf(launchSteps);
    existingWork = List.copyOf(existingWork);
  }

  /** Returns the number of tasks that remain, other than optional ones. */
  public long outstanding() {
    return Stream.concat(policySteps.stream(), launchSteps.stream())
        .filter(SetupStep::isOutstanding)
        .filter(step -> !step.href().isEmpty())
        .count();
  }
}
