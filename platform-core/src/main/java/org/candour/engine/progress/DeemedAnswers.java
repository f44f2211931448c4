package org.candour.engine.progress;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.engine.progress.StepStanding.State;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.time.At;
import org.candour.time.On;
import org.candour.time.When;

/**
 * Finds the endorsements that the framework deems answered because their time has passed. A deemed
 * answer can open another step that is also unanswered, so the review is read repeatedly until no
 * more are found.
 */
public record DeemedAnswers(ReviewType type, Instant about) {

  /** Reads the review with all deemed answers applied. */
  public StepReader read(Function<Map<String, DeemedAnswer>, StepReader> reading) {
    Map<String, DeemedAnswer> known = new HashMap<>();
    StepReader steps = reading.apply(Map.copyOf(known));
    for (int most = type.steps().size(); most > 0 && more(steps, known); most--) {
      steps = reading.apply(Map.copyOf(known));
    }
    return steps;
  }

  private boolean more(StepReader steps, Map<String, DeemedAnswer> known) {
    int before = known.size();
    endorsements()
        .filter(its -> !known.containsKey(its.id()))
        .forEach(its -> silent(its, steps).ifPresent(found -> known.put(its.id(), found)));
    return known.size() > before;
  }

  private Stream<Step.Endorsement> endorsements() {
    return type.steps().stream()
        .filter(Step.Endorsement.class::isInstance)
        .map(Step.Endorsement.class::cast)
        .filter(its -> its.silent().isPresent());
  }

  /** A deadline that passed before there was a decision to answer has no effect. */
  private Optional<DeemedAnswer> silent(Step.Endorsement its, StepReader steps) {
    StepStanding standing = steps.of(its.id());
    EndorsementOutcome outcome = its.silent().orElseThrow();
    boolean goesBack = outcome.effect() == EndorsementOutcome.Effect.RETURNS;
    if (standing.state() != State.OPEN
        || (goesBack && its.hasSentBack(standing.answering().sentBack()))) {
      return Optional.empty();
    }
    StepStanding decision = steps.of(its.of());
    Instant decided = decision.met().map(When::start).orElse(Instant.MAX);
    return steps.dueOf(standing).stream()
        .filter(due -> !due.target() && due.dueBefore().isPresent())
        .min(Due.SOONEST)
        .filter(due -> due.dueBefore().orElseThrow().isAfter(decided))
        .filter(due -> !about.isBefore(due.dueBefore().orElseThrow()))
        .map(due -> silent(its, outcome, decision.place().orElse(0L), due));
  }

  private static DeemedAnswer silent(
      Step.Endorsement its, EndorsementOutcome outcome, long decided, Due due) {
    boolean hours =
        due.extendedFrom().isEmpty()
            && due.reckoning().map(r -> r.limit().toTheMoment()).orElse(false);
    Instant since = due.dueBefore().orElseThrow();
    When end = hours ? new At(since.minusNanos(1000)) : new On(due.day().orElseThrow());
    return new DeemedAnswer(
        decided,
        outcome.id(),
        end,
        since,
        Reason.of(
            its.rule(),
            "step",
            "“"
                + its.name()
                + "” was not answered in time, and silence means: "
                + outcome.label()
                + ". The time was "
                + due.says()));
  }
}
