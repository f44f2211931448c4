package org.candour.api.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.closure.ClosureView;
import org.candour.engine.closure.Closure;
import org.candour.time.Skipped;

/**
 * A partnership's non-working days.
 *
 * @param manages whether the caller may add and withdraw closures
 * @param holidaysKnownUntil the last date covered by the published bank holidays
 */
public record ClosuresBody(
    boolean manages,
    List<ClosureBody> closures,
    List<Holiday> holidays,
    LocalDate holidaysKnownUntil)
    implements JsonBody {

  /**
   * A closed day or period.
   *
   * @param place the sequence number of its entry in the partnership's journal
   * @param asked the sequence number of the entry awaiting a second person's approval
   */
  public record ClosureBody(
      long place,
      LocalDate from,
      LocalDate until,
      String name,
      Closure.State state,
      Instant recorded,
      Optional<Long> asked) {
    static ClosureBody of(Closure closure) {
      return new ClosureBody(
          closure.place(),
          closure.from(),
          closure.until(),
          closure.name(),
          closure.state(),
          closure.entry().stamp().recorded(),
          closure.asked().map(entry -> entry.place()));
    }
  }

  /** A bank holiday. */
  public record Holiday(LocalDate day, String name) {
    static Holiday of(Skipped day) {
      return new Holiday(day.day(), day.why());
    }
  }

  /** Creates the response with all closures and the next year's bank holidays. */
  public static ClosuresBody of(ClosureView view) {
    return new ClosuresBody(
        view.manages(),
        view.closures().all().stream().map(ClosureBody::of).toList(),
        view.holidays(view.today(), view.today().plusYears(1)).stream().map(Holiday::of).toList(),
        view.calendar().knownUntil());
  }
}
