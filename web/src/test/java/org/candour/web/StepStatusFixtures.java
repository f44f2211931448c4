package org.candour.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/** Variations of an assessed step. */
public final class StepStatusFixtures {
  private StepStatusFixtures() {}

  public static StepStatus withDue(StepStatus step, List<StepDeadline> due) {
    return copy(step, step.state(), due, step.byAgency());
  }

  public static StepStatus returnedByAll(StepStatus step) {
    Map<String, String> returns =
        step.agencies().stream().collect(Collectors.toMap(agency -> agency, agency -> "Returned"));
    return copy(step, StepStatus.State.MET, step.due(), returns);
  }

  public static StepDeadline undated(StepDeadline due) {
    return new StepDeadline(
        due.review(),
        due.step(),
        due.stepName(),
        due.rule(),
        due.responsibleParty(),
        due.owesName(),
        due.target(),
        due.state(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        due.message(),
        due.anchorSequence(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private static StepStatus copy(
      StepStatus step,
      StepStatus.State state,
      List<StepDeadline> due,
      Map<String, String> returns) {
    return new StepStatus(
        step.step(),
        state,
        step.waitsFor(),
        due,
        step.outcome(),
        step.outcomeLabel(),
        step.sequence(),
        step.met(),
        step.planned(),
        returns,
        step.escalation(),
        step.history(),
        step.overtaken());
  }
}
