package org.candour.domain.pathway;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.Limit;
import org.candour.domain.time.MinimumGap;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.TimeWindow;
import org.candour.domain.pathway.TimeLimitShape.Within;
import org.candour.domain.pathway.TimeLimitShape.Between;
import org.candour.domain.pathway.TimeLimitShape.NotBefore;
import org.candour.domain.pathway.TimeLimitShape.Earliest;
import org.candour.domain.pathway.TimeLimitShape.SetByCase;
import org.candour.domain.pathway.TimeLimitShape.Ahead;
import org.candour.domain.pathway.TimeLimitShape.NotNear;
import org.candour.domain.pathway.TimeLimitShape.NotOn;
import org.candour.domain.pathway.TimeLimitShape.NotBetween;
import org.candour.domain.pathway.TimeLimitShape.Again;

/** Creates {@link NotNear} values for tests, with defaults for the other components. */
public final class NotNearFixture {
private NotNearFixture() {}

/** Creates a blackout around the event only. */
public static NotNear of(Limit gap, DeadlineAnchor anchor) { return new NotNear(gap, anchor, false); }
}
