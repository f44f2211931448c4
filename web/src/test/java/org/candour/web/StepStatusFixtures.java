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
        due.requirement(),
        StepDeadline.Party.of(due.responsibleParty(), due.responsiblePartyName()),
        StepDeadline.Basis.of(Optional.empty(), due.anchorSequence()),
        Optional.empty(),
        due.message(),
        due.state(),
        Optional.empty());
  }

  private static StepStatus copy(
      StepStatus step,
      StepStatus.State state,
      List<StepDeadline> due,
      Map<String, String> returns) {
    return step.with(new StepStatus.Readiness(state, step.waitsFor(), step.overtaken()))
        .with(new StepStatus.Schedule(due, step.planned()))
        .answeredBy(returns);
  }
}
