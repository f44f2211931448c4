package org.candour.pathway;

import java.util.Optional;
import org.candour.body.MeetingMode;
import org.candour.criteria.Criterion;
import org.candour.rule.Rule;

/**
 * A situation in which a step requires a reason, such as "by telephone only where that is
 * essential".
 *
 * @param onlyWhen the cases it applies to; empty means all
 * @param held the meeting mode it applies to; empty means any
 */
public record ReasonRequirement(
    Rule rule, Optional<Criterion> onlyWhen, Optional<MeetingMode> held) {}
