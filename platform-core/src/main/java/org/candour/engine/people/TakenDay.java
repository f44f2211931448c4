package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/** Checks that no two policy versions take effect on the same day. */
public final class TakenDay {
  private TakenDay() {}

  /** Returns the reasons why no other version can start on this day; none if the day is free. */
  public static List<Reason> of(History history, LocalDate day) {
    return history.versions().stream()
        .filter(other -> other.inForceFrom().equals(day))
        .map(TakenDay::by)
        .toList();
  }

  private static Reason by(Framework other) {
    return Reason.integrity(
            "from",
            "Version "
                + other.version()
                + " takes effect on "
                + Civil.words(other.inForceFrom())
                + ", and no two versions begin on one day.")
        .toMend("Choose another day, or withdraw that version first.");
  }
}
