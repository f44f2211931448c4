package org.candour.config.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/**
 * Describes the deadline that a time limit gives from a sample date, so that the author need not
 * calculate it.
 */
public final class DeadlinePreview {
  private DeadlinePreview() {}

  /**
   * Describes the deadline of the step's limit that has the given rule; empty if it has no last
   * day.
   */
  public static Optional<String> of(
      Framework framework, PolicyPath at, String rule, LocalDate from) {
    for (TimeLimit limit : at.stepIn(framework).map(Step::limits).orElse(List.of())) {
      if (limit.rule().id().value().equals(rule)
          && limit.shape() instanceof TimeLimitShape.Within within) {
        LocalDate due =
            LondonTime.dayOf(
                within
                    .limit()
                    .from(new OnDate(from), BankHolidays.of(framework.bankHolidays()))
                    .lastMoment());
        return Optional.of(
            "Counted from "
                + LondonTime.format(from)
                + ", the due date is "
                + LondonTime.format(due)
                + ".");
      }
    }
    return Optional.empty();
  }
}
