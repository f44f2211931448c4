package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Checks that no two policy versions take effect on the same day. */
public final class EffectiveDateCheck {
  private EffectiveDateCheck() {}

  /** Returns the reasons why no other version can start on this day; none if the day is free. */
  public static List<Reason> of(FrameworkHistory history, LocalDate day) {
    return history.versions().stream()
        .filter(other -> other.inForceFrom().equals(day))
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
