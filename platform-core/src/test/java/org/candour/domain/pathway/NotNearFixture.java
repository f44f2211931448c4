package org.candour.domain.pathway;

import org.candour.domain.pathway.TimeLimitShape.NotNear;
import org.candour.domain.time.Limit;

/** Creates {@link NotNear} values for tests, with defaults for the other components. */
public final class NotNearFixture {
  private NotNearFixture() {}

  /** Creates a blackout around the event only. */
  public static NotNear of(Limit gap, DeadlineAnchor anchor) {
    return new NotNear(gap, anchor, false);
  }
}
