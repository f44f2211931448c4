package org.candour.api.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.StepStatus;

/**
 * A review step and its status.
 *
 * @param kind {@code obligation}, {@code decision} or {@code endorsement}
 * @param noLongerNeeded whether a decision overtook it; its state is then {@code not-asked}
 * @param waitsFor why it cannot start yet
 * @param outcome its outcome
 * @param place the sequence number of the entry that completed it
 * @param planned its most recently planned date
 * @param silence why it is deemed answered although no answer arrived in time
 * @param byAgency each agency's answer, where every involved agency must respond
 */
public record StepResponse(
    String step,
    String name,
    String taskName,
    String doneName,
    List<String> guidance,
    Class<? extends Step> kind,
    RuleResponse rule,
    DueResponse.Owes owner,
    StepStatus.State state,
    boolean noLongerNeeded,
    Optional<SkippedResponse> skipped,
    boolean doneOutside,
    boolean undated,
    List<ReasonResponse> waitsFor,
    List<DueResponse> due,
    Optional<OutcomeResponse> outcome,
    Optional<Long> place,
    Optional<EventTime> met,
    Optional<EventTime> planned,
    Optional<ReasonResponse> silence,
    Map<String, String> byAgency,
    List<String> subjects,
    List<EarlierNotice> earlierNotices) {
  /** A notice that was given before the step was owed again. */
  public record EarlierNotice(
      List<String> subjects, Optional<EventTime> met, List<DueResponse> due) {}

  /** How a decision closed a step that had not been done. */
  public record SkippedResponse(boolean notNeeded, Optional<String> reason) {}

  /** The ID and label of an option, outcome or answer. */
  public record OutcomeResponse(String id, String label) {}

  public static StepResponse of(StepStatus status) {
    return of(status, Optional.empty());
  }

  static StepResponse of(StepStatus status, Optional<String> whyNotNeeded) {
    Step step = status.step();
    Owner owner = status.original().step().owner();
    return new StepResponse(
        step.id(),
        step.name(),
        step.taskName(),
        step.doneName(),
        step.labels().guidance(),
        step.getClass(),
        RuleResponse.of(step.rule()),
        new DueResponse.Owes(owner.code(), owner.name()),
        status.state(),
        status.overtaken(),
        status.skip().map(skip -> new SkippedResponse(skip.hasReason(), whyNotNeeded)),
        status.doneOutside(),
        status.undated(),
        ReasonResponse.all(status.waitsFor()),
        DueResponse.all(status.due()),
        status.outcome().map(id -> new OutcomeResponse(id, status.outcomeLabel().orElse(id))),
        status.sequence(),
        status.knownDate(),
        status.planned(),
        status.history().silence().map(silent -> ReasonResponse.of(silent.why())),
        status.byAgency(),
        status.subjects(),
        status.earlier().stream()
            .map(
                notice ->
                    new EarlierNotice(
                        notice.subjects(), notice.knownDate(), DueResponse.all(notice.due())))
            .toList());
  }
}
