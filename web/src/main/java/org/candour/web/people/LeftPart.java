package org.candour.web.people;

import java.util.List;
import java.util.stream.Stream;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Badge;

/**
 * The seats and due work that have no one to cover them, as shown on the people pages.
 *
 * @param seats one sentence for each seat or post that falls vacant
 */
public record LeftPart(List<String> seats, List<Row> due) {
  /**
   * One due task.
   *
   * @param where the case or body, with a full stop; empty if it is the same as the responsible
   *     party
   */
  public record Row(String name, String href, String where, String owes, String day) {}

  static LeftPart of(Lists.Left left, Caller caller) {
    return new LeftPart(left.seats(), left.due().stream().map(row -> row(row, caller)).toList());
  }

  static LeftPart none() {
    return new LeftPart(List.of(), List.of());
  }

  private static Row row(Lists.WorkRow row, Caller caller) {
    String base = Addresses.of("p", caller.who().partnership().value());
    return new Row(
        row.stepName(),
        base
            + (row.reference().isEmpty()
                ? Addresses.of("work")
                : Addresses.of("cases", row.reference())),
        row.title().equals(row.owesName()) ? "" : row.title() + ". ",
        row.owesName(),
        Civil.words(Badge.lastDay(row.dueBefore())));
  }

  /** Whether everything is covered. */
  public boolean isEmpty() {
    return Stream.concat(seats.stream(), due.stream()).findAny().isEmpty();
  }
}
