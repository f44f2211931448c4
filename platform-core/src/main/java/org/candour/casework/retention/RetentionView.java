package org.candour.casework.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.casework.erasure.ErasureImpact;
import org.candour.engine.retention.RetentionStanding;
import org.candour.pathway.Retention;
import org.candour.rule.Reason;
import org.candour.rule.Rule;

/**
 * How it stands with keeping one record.
 *
 * @param hold the hold that stands
 * @param answers how many personal answers an erasure removes, those of minutes among them
 * @param files how many files it removes
 * @param impact what else it deletes; empty until the caller has made their declarations
 * @param against every reason why it cannot be erased today
 */
public record RetentionView(
    Row row,
    Optional<Hold> hold,
    int answers,
    int files,
    Optional<ErasureImpact> impact,
    List<Reason> against) {

  public RetentionView {
    against = List.copyOf(against);
  }

  /**
   * A record in a list. It holds nothing personal of a case.
   *
   * @param title what it is called: by its reference, by its body and day, or their name
   * @param until the last day on which it is kept
   * @param counted how that is counted, or why there is none
   * @param held since when it is on hold
   * @param erased when it was erased
   */
  public record Row(
      RecordOf of,
      String title,
      Optional<LocalDate> until,
      String counted,
      Optional<Rule> rule,
      Optional<LocalDate> held,
      Optional<LocalDate> erased) {

    static Row of(RecordOf of, String title, RetentionStanding its) {
      return new Row(
          of,
          title,
          its.until(),
          its.counted(),
          its.keptFor().map(Retention.KeptFor::rule),
          its.hold().map(entry -> entry.stamp().happened().day()),
          its.erased());
    }
  }

  /** Who put a record on hold, and why. */
  public record Hold(String by, String reason) {}

  /**
   * What the business unit has to see to.
   *
   * @param set whether the policy says how long anything is kept
   * @param past what is past its time and not on hold, the longest past first
   * @param more whether there is more of that than is listed
   * @param held all that is on hold, past its time or not
   */
  public record Listed(boolean set, List<Row> past, boolean more, List<Row> held) {
    public Listed {
      past = List.copyOf(past);
      held = List.copyOf(held);
    }
  }
}
