package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.engine.scrutiny.LateReturn;
import org.candour.engine.summary.ExceptionItem.Kind;

/**
 * A review's exceptions, with what they were counted from.
 *
 * @param measured the kinds that its policy or import can show. The others are unknown, not absent
 * @param items oldest first. A first time limit that is still running is listed under the day from
 *     which it will be missed, so read a stored review through {@link ReviewSummary#asAt}
 * @param limits every time limit that can give an exception, whether or not it did
 */
public record ReviewExceptions(
    Set<Kind> measured,
    List<ExceptionItem> items,
    List<Limit> limits,
    List<TimelyReturn> timelyReturns) {

  public static final ReviewExceptions NOT_MEASURED =
      new ReviewExceptions(Set.of(), List.of(), List.of(), List.of());

  public ReviewExceptions {
    measured = Set.copyOf(measured);
    items = List.copyOf(items);
    limits = List.copyOf(limits);
    timelyReturns = List.copyOf(timelyReturns);
  }

  /** The first time limit, or another binding limit under a national rule. */
  public record Limit(String name, boolean first, ExceptionItem.Timing timing) {}

  /** A return that was sent without being late. */
  public record TimelyReturn(OwingParty agency, LocalDate sent) {}

  /** Returns the latest day from which the board's list names one of them. */
  public Optional<LocalDate> lastNamed() {
    return items.stream().flatMap(item -> item.namedFrom().stream()).max(Comparator.naturalOrder());
  }

  /** Returns the dates that returns missed, which the figure for missed deadlines also counts. */
  List<LateReturn> lateReturns() {
    return items.stream()
        .filter(item -> item.kind() == Kind.RETURN_LATE)
        .flatMap(item -> item.timing().map(timing -> lateReturn(item, timing)).stream())
        .toList();
  }

  private static LateReturn lateReturn(ExceptionItem item, ExceptionItem.Timing timing) {
    LateReturn.State unsent = item.isOwed() ? LateReturn.State.OVERDUE : LateReturn.State.DROPPED;
    return new LateReturn(
        item.step(),
        timing.firstDue(),
        item.arose(),
        timing.done().isPresent() || timing.isExtended()
            ? LateReturn.State.SENT_OR_EXTENDED
            : unsent);
  }

  ReviewExceptions asAt(LocalDate day) {
    return new ReviewExceptions(
        measured,
        items.stream().flatMap(item -> item.asAt(day).stream()).toList(),
        limits.stream()
            .map(limit -> new Limit(limit.name(), limit.first(), limit.timing().asAt(day)))
            .toList(),
        timelyReturns.stream().filter(timely -> !timely.sent().isAfter(day)).toList());
  }
}
