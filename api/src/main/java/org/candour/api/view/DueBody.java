package org.candour.api.view;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.problem.RuleBody;
import org.candour.engine.progress.Due;
import org.candour.time.Civil;

/**
 * An obligation and its deadline.
 *
 * @param says a summary as text, given even if there is no date yet
 * @param day the due date, inclusive
 * @param dueBefore the exclusive deadline
 * @param opens for a time window, the calculation of its earliest date
 * @param anchorPlace the sequence number of the entry it is counted from, or 0 if none
 * @param nobody a message, if no user is available to do it
 */
public record DueBody(
    String review,
    String step,
    String stepName,
    RuleBody rule,
    Owes owes,
    boolean target,
    Due.State state,
    String says,
    Optional<LocalDate> day,
    Optional<Instant> dueBefore,
    Optional<ReckoningBody> reckoning,
    Optional<ReckoningBody> opens,
    long anchorPlace,
    Optional<LocalDate> extendedFrom,
    Optional<String> nobody) {

  /** The responsible party: a code for filtering and a display name. */
  public record Owes(String code, String name) {}

  public static DueBody of(Due due) {
    return new DueBody(
        due.review(),
        due.step(),
        due.stepName(),
        RuleBody.of(due.rule()),
        new Owes(due.owes(), due.owesName()),
        due.target(),
        due.state(),
        due.says() + closed(due),
        due.day(),
        due.dueBefore(),
        due.reckoning().map(ReckoningBody::of),
        due.opens().map(ReckoningBody::of),
        due.anchorPlace(),
        due.extendedFrom(),
        due.nobody());
  }

  private static String closed(Due due) {
    return due.closed()
        .map(
            why -> " No work is done on " + Civil.words(due.day().orElseThrow()) + ": " + why + ".")
        .orElse("");
  }

  public static List<DueBody> all(List<Due> due) {
    return due.stream().map(DueBody::of).toList();
  }
}
