package org.candour.api.policy.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.domain.time.SkippedDay;
import org.candour.engine.calendar.Closure;

/**
 * A partnership's non-working days.
 *
 * @param manages whether the caller may add and withdraw closures
 * @param holidaysKnownUntil the last date covered by the published bank holidays
 */
public record ClosuresResponse(
    boolean manages,
    List<ClosureResponse> closures,
    List<Holiday> holidays,
    LocalDate holidaysKnownUntil)
    implements JsonResponse {

  /**
   * A closed day or period.
   *
   * @param place the sequence number of its entry in the partnership's journal
   * @param asked the sequence number of the entry awaiting a second person's approval
   */
  public record ClosureResponse(
      long place,
      LocalDate from,
      LocalDate until,
      String name,
      Closure.State state,
      Instant recorded,
      Optional<Long> asked) {
    static ClosureResponse of(Closure closure) {
      return new ClosureResponse(
          closure.sequence(),
          closure.from(),
          closure.until(),
          closure.name(),
          closure.state(),
          closure.entry().metadata().recorded(),
          closure.asked().map(entry -> entry.sequence()));
    }
  }

  /** A bank holiday. */
  public record Holiday(LocalDate day, String name) {
    static Holiday of(SkippedDay day) {
      return new Holiday(day.day(), day.why());
    }
  }

  /** Creates the response with all closures and the next year's bank holidays. */
  public static ClosuresResponse of(ClosureView view) {
    return new ClosuresResponse(
        view.manages(),
        view.closures().all().stream().map(ClosureResponse::of).toList(),
        view.holidays(view.today(), view.today().plusYears(1)).stream().map(Holiday::of).toList(),
        view.calendar().knownUntil());
  }
}
