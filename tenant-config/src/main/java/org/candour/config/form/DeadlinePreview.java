package org.candour.config.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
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
  public static Optional<String> of(Framework framework, String at, String rule, LocalDate from) {
    return limits(framework, at)
        .filter(limit -> limit.rule().id().value().equals(rule))
        .map(TimeLimit::shape)
        .flatMap(
            shape ->
                shape instanceof TimeLimitShape.Within within ? Stream.of(within) : Stream.empty())
        .findFirst()
        .map(
            within ->
                within
                    .limit()
                    .from(new OnDate(from), BankHolidays.of(framework.bankHolidays()))
                    .lastMoment())
        .map(
            last ->
                "Counted from "
                    + LondonTime.format(from)
                    + ", the due date is "
                    + LondonTime.format(LondonTime.dayOf(last))
                    + ".");
  }

  private static Stream<TimeLimit> limits(Framework framework, String at) {
    List<String> path = SchemaNavigator.segments(at);
    if (path.size() > 1 && path.get(0).equals("case duties")) {
      return framework.ofCase().stream().flatMap(type -> limits(type, path.get(1)));
    }
    return path.size() > 3 && path.get(0).equals("reviews") && path.get(2).equals("steps")
        ? Stream.ofNullable(framework.reviews().get(path.get(1)))
            .flatMap(type -> limits(type, path.get(3)))
        : Stream.empty();
  }

  private static Stream<TimeLimit> limits(ReviewType type, String step) {
    return type.step(step).stream().flatMap(otherStep -> otherStep.limits().stream());
  }
}
