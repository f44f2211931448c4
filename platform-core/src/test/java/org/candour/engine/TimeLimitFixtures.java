package org.candour.engine;

import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;

/**
 * Test fixture: the fictional partnership's rapid review with custom steps, for testing their time
 * limits.
 */
public final class TimeLimitFixtures {
  private TimeLimitFixtures() {}

  public static Framework framework(Step... steps) {
    return Northshire.version(
        1,
        TestDates.day("Thu 1 Jan 2026"),
        PathwayFixtures.with(PathwayFixtures.rapidReview(10), List.of(steps)));
  }

  public static TimeLimit limit(String id, TimeLimitShape shape) {
    return new TimeLimit(
        RuleFixtures.rule(id, "A rule about time."), shape, false, Optional.empty());
  }
}
