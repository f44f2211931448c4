package org.candour.config.example;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;

/** Runs the actions that raise, escalate and settle a disagreement. */
record DisagreementActionRunner(ExampleActionRunner runner, ExampleAction action) {

  EngineReply run(ExampleCommand command) {
    if (command instanceof ExampleCommand.Disagree disagree) {
      return runner.submit(
          action,
          runner.run().businessUnitMember(),
          new DecisionEvent.DisagreementRaised(
              review(), disagree.step(), Map.of(), Optional.empty()));
    }
    return command instanceof ExampleCommand.Escalate escalate
        ? escalate(escalate)
        : settle((ExampleCommand.Settle) command);
  }

  /**
   * Escalates on behalf of the current level's owner, to the next level unless the example names
   * one.
   */
  private EngineReply escalate(ExampleCommand.Escalate escalate) {
    ExampleRun run = runner.run();
    int next =
        run.step(runner.type(action), escalate.step())
            .escalation()
            .flatMap(position -> position.next(run.facts()))
            .map(EscalationPath.ReachedLevel::number)
            .orElse(2);
    int level =
        escalate.level().filter(r -> r.matches("[1-9]")).map(Integer::parseInt).orElse(next);
    return runner.atMeeting(
        action,
        escalate.meeting(),
        new ExampleActionRunner.OwnedStep(
            escalate.step(), resolver(runner.step(action, escalate.step()))),
        sitting ->
            new DecisionEvent.DisagreementEscalated(
                review(), escalate.step(), level, Map.of(), sitting));
  }

  private EngineReply settle(ExampleCommand.Settle settle) {
    Step step = runner.step(action, settle.step());
    Map<String, Value> answers = runner.withDefaultAnswers(step, settle.option(), settle.answers());
    return runner.atMeeting(
        action,
        settle.meeting(),
        new ExampleActionRunner.OwnedStep(settle.step(), resolver(step)),
        sitting ->
            new DecisionEvent.DisagreementSettled(
                review(), settle.step(), settle.option(), answers, sitting, Optional.empty()));
  }

  private Optional<Owner> resolver(Step step) {
    return runner.run().resolver(runner.type(action), step);
  }

  private String review() {
    return runner.review(action);
  }
}
