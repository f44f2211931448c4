package org.candour.config.example;

import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.journal.Happening;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;

/** Runs the actions that raise, escalate and settle a disagreement. */
record Disputing(ExampleActs playing, Deed deed) {

  EngineReply play(Act act) {
    if (act instanceof Act.Disagree it) {
      return playing.say(
          deed,
          playing.run().team(),
          new Happening.DisagreementRaised(review(), it.step(), Map.of(), Optional.empty()));
    }
    return act instanceof Act.Escalate it ? escalate(it) : settle((Act.Settle) act);
  }

  /**
   * Escalates on behalf of the current level's owner, to the next level unless the example names
   * one.
   */
  private EngineReply escalate(Act.Escalate it) {
    ExampleRun run = playing.run();
    int next =
        run.step(playing.type(deed), it.step())
            .ladder()
            .flatMap(at -> at.next(run.facts()))
            .map(Ladder.Reached::number)
            .orElse(2);
    int rung = it.rung().filter(r -> r.matches("[1-9]")).map(Integer::parseInt).orElse(next);
    return playing.atMeeting(
        deed,
        it.meeting(),
        new ExampleActs.Owed(it.step(), settles(playing.step(deed, it.step()))),
        sitting ->
            new Happening.DisagreementEscalated(review(), it.step(), rung, Map.of(), sitting));
  }

  private EngineReply settle(Act.Settle it) {
    Step step = playing.step(deed, it.step());
    Map<String, Value> answers = playing.filled(step, it.option(), it.answers());
    return playing.atMeeting(
        deed,
        it.meeting(),
        new ExampleActs.Owed(it.step(), settles(step)),
        sitting ->
            new Happening.DisagreementSettled(
                review(), it.step(), it.option(), answers, sitting, Optional.empty()));
  }

  private Optional<Owner> settles(Step step) {
    return playing.run().settles(playing.type(deed), step);
  }

  private String review() {
    return playing.review(deed);
  }
}
