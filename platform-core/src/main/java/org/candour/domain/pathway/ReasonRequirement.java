package org.candour.domain.pathway;

import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;

/**
 * A situation in which a step requires a reason, such as "by telephone only where that is
 * essential".
 *
 * @param onlyWhen the cases it applies to; empty means all
 * @param held the meeting mode it applies to; empty means any
 * @param unlessHeard a step that makes the reason unnecessary, if it is completed or its owner is
 *     at the meeting
 */
public record ReasonRequirement(
    Rule rule,
    Optional<Criterion> onlyWhen,
    Optional<MeetingMode> held,
    Optional<String> unlessHeard) {}
