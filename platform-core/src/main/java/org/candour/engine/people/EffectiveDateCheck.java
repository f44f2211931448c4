package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Checks that a policy version can take effect on its day, and that no other does. */
public final class EffectiveDateCheck {
  private EffectiveDateCheck() {}

  /** Returns whether it is too late to approve a version that was sent for approval. */
  public static boolean hasPassed(
      ProposedVersion proposed, FrameworkHistory history, boolean withoutCases, LocalDate today) {
    LocalDate from = proposed.sent().from();
    return !from.isAfter(today)
        && !(withoutCases
            && canStartAtOnce(from, proposed.entry().metadata().happened().day(), history, today));
  }

  /** Until its first case, a partnership's policy can start on the day that it is sent. */
  static boolean canStartAtOnce(
      LocalDate from, LocalDate sentOn, FrameworkHistory history, LocalDate today) {
    return !from.isBefore(sentOn)
        && history.on(today).stream().noneMatch(current -> current.inForceFrom().isAfter(from));
  }

  /**
   * Returns the reasons why no other version can start on this day; none if the day is free. A
   * version that has taken effect cannot be withdrawn, so only a future day can be taken.
   */
  public static List<Reason> of(FrameworkHistory history, LocalDate day, LocalDate today) {
    return history.versions().stream()
        .filter(other -> day.isAfter(today) && other.inForceFrom().equals(day))
        .map(EffectiveDateCheck::takenBy)
        .toList();
  }

  private static Reason takenBy(Framework other) {
    return Reason.integrity(
            "from",
            "Version "
                + other.version()
                + " takes effect on "
                + LondonTime.format(other.inForceFrom())
                + ". Two versions cannot start on the same date.")
        .withRemedy("Enter a different date, or withdraw that version first.");
  }
}
