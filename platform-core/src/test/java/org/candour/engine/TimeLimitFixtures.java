package org.candour.engine;

import java.util.Optional;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;

/** Test fixture: time limits of any shape. */
public final class TimeLimitFixtures {
  private TimeLimitFixtures() {}

  public static TimeLimit limit(String id, TimeLimitShape shape) {
    return new TimeLimit(
        RuleFixtures.rule(id, "A rule about time."), shape, false, Optional.empty());
  }
}
