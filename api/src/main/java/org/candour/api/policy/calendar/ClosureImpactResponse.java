package org.candour.api.policy.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.calendar.MovedDate;

/**
 * A preview of the deadlines that would move if days were closed or reopened. Nothing is stored.
 *
 * @param opens whether the change reopens the days
 * @param second whether a second person must approve it
 * @param cases the number of open cases examined
 * @param outOfOrder steps that would fall due after a step that depends on them
 */
public record ClosureImpactResponse(
    LocalDate from,
    LocalDate until,
    String name,
    boolean opens,
    boolean second,
    int cases,
    List<Moved> moved,
    List<OutOfOrderResponse> outOfOrder)
    implements JsonResponse {

  /**
   * Two steps where the second depends on the first but would fall due earlier.
   *
   * @param thenBefore the first step's exclusive deadline after the change
   * @param nextBefore the second step's exclusive deadline after the change
   */
  public record OutOfOrderResponse(
      String reference,
      String review,
      String step,
      String nextStep,
      Instant thenBefore,
      Instant nextBefore,
      String says) {
    static OutOfOrderResponse of(ClosureImpact.Misplaced misplaced) {
      StepDeadline first = misplaced.steps().first();
      StepDeadline next = misplaced.steps().next();
      return new OutOfOrderResponse(
          misplaced.reference(),
          first.review(),
          first.step(),
          next.step(),
          first.dueBefore().orElseThrow(),
          next.dueBefore().orElseThrow(),
          misplaced.steps().message());
    }
  }

  /**
   * A deadline that would change.
   *
   * @param byLaw whether its rule cites legislation
   * @param dueBefore the current exclusive deadline, if any
   * @param thenBefore the exclusive deadline after the change, if any
   */
  public record Moved(
      String reference,
      String review,
      String step,
      String stepName,
      RuleResponse rule,
      boolean byLaw,
      String owesName,
      MovedDate.Change change,
      Optional<Instant> dueBefore,
      Optional<Instant> thenBefore) {
    static Moved of(ClosureImpact.Moved moved) {
      StepDeadline due = moved.date().due();
      return new Moved(
          moved.reference(),
          due.review(),
          due.step(),
          due.stepName(),
          RuleResponse.of(due.rule()),
          due.rule().cites().isLaw(),
          due.responsiblePartyName(),
          moved.date().change(),
          moved.date().before().flatMap(StepDeadline::dueBefore),
          moved.date().after().flatMap(StepDeadline::dueBefore));
    }
  }

  public static ClosureImpactResponse of(ClosureImpact closureImpact) {
    return new ClosureImpactResponse(
        closureImpact.from(),
        closureImpact.until(),
        closureImpact.name(),
        closureImpact.opens(),
        closureImpact.second(),
        closureImpact.cases(),
        closureImpact.moved().stream().map(Moved::of).toList(),
        closureImpact.outOfOrder().stream().map(OutOfOrderResponse::of).toList());
  }
}
