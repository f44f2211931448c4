package org.candour.api.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.problem.ReasonBody;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.DueBody;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Step;
import org.candour.time.When;

/**
 * A review step and its status.
 *
 * @param kind {@code obligation}, {@code decision} or {@code endorsement}
 * @param waitsFor why it cannot start yet
 * @param outcome its outcome
 * @param place the sequence number of the entry that completed it
 * @param planned its most recently planned date
 * @param silence why it is deemed answered although no answer arrived in time
 * @param byAgency each agency's answer, where every involved agency must respond
 */
public record StepBody(
    String step,
    String name,
    Class<? extends Step> kind,
    RuleBody rule,
    DueBody.Owes owner,
    StepStanding.State state,
    List<ReasonBody> waitsFor,
    List<DueBody> due,
    Optional<OutcomeBody> outcome,
    Optional<Long> place,
    Optional<When> met,
    Optional<When> planned,
    Optional<ReasonBody> silence,
    Map<String, String> byAgency) {

  /** The ID and label of an option, outcome or answer. */
  public record OutcomeBody(String id, String label) {}

  public static StepBody of(StepStanding standing) {
    Step step = standing.step();
    return new StepBody(
        step.id(),
        step.name(),
        step.getClass(),
        RuleBody.of(step.rule()),
        new DueBody.Owes(step.owner().code(), step.owner().name()),
        standing.state(),
        ReasonBody.all(standing.waitsFor()),
        DueBody.all(standing.due()),
        standing.outcome().map(id -> new OutcomeBody(id, standing.outcomeLabel().orElse(id))),
        standing.place(),
        standing.met(),
        standing.planned(),
        standing.answering().silence().map(silent -> ReasonBody.of(silent.why())),
        standing.byAgency());
  }
}
