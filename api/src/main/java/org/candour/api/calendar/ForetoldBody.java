package org.candour.api.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.RuleBody;
import org.candour.casework.closure.Foretold;
import org.candour.engine.closure.MovedDate;
import org.candour.engine.progress.Due;

/**
 * A preview of the deadlines that would move if days were closed or reopened. Nothing is stored.
 *
 * @param opens whether the change reopens the days
 * @param second whether a second person must approve it
 * @param cases the number of open cases examined
 * @param outOfOrder steps that would fall due after a step that depends on them
 */
public record ForetoldBody(
    LocalDate from,
    LocalDate until,
    String name,
    boolean opens,
    boolean second,
    int cases,
    List<Moved> moved,
    List<OutOfOrderBody> outOfOrder)
    implements JsonBody {

  /**
   * Two steps where the second depends on the first but would fall due earlier.
   *
   * @param thenBefore the first step's exclusive deadline after the change
   * @param nextBefore the second step's exclusive deadline after the change
   */
  public record OutOfOrderBody(
      String reference,
      String review,
      String step,
      String nextStep,
      Instant thenBefore,
      Instant nextBefore,
      String says) {
    static OutOfOrderBody of(Foretold.Misplaced its) {
      Due first = its.steps().first();
      Due next = its.steps().next();
      return new OutOfOrderBody(
          its.reference(),
          first.review(),
          first.step(),
          next.step(),
          first.dueBefore().orElseThrow(),
          next.dueBefore().orElseThrow(),
          its.steps().says());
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
      RuleBody rule,
      boolean byLaw,
      String owesName,
      MovedDate.Change change,
      Optional<Instant> dueBefore,
      Optional<Instant> thenBefore) {
    static Moved of(Foretold.Moved moved) {
      Due due = moved.date().due();
      return new Moved(
          moved.reference(),
          due.review(),
          due.step(),
          due.stepName(),
          RuleBody.of(due.rule()),
          due.rule().cites().isLaw(),
          due.owesName(),
          moved.date().change(),
          moved.date().before().flatMap(Due::dueBefore),
          moved.date().after().flatMap(Due::dueBefore));
    }
  }

  public static ForetoldBody of(Foretold it) {
    return new ForetoldBody(
        it.from(),
        it.until(),
        it.name(),
        it.opens(),
        it.second(),
        it.cases(),
        it.moved().stream().map(Moved::of).toList(),
        it.outOfOrder().stream().map(OutOfOrderBody::of).toList());
  }
}
