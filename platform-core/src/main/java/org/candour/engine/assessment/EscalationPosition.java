package org.candour.engine.assessment;

import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar;

/**
 * A disagreement's position on its escalation path.
 *
 * @param from the level it was escalated to; it rests with the first level from there that applies
 *     to the case
 * @param since when it reached that level
 * @param sequence the sequence number of the entry that took it there
 */
public record EscalationPosition(EscalationPath path, int from, EventTime since, long sequence) {

  /** Returns the level it currently rests with. */
  public Optional<EscalationPath.ReachedLevel> with(Facts facts) {
    return path.from(from, facts);
  }

  /** Returns who has to settle it now, or empty if that is unknown. */
  public Optional<Owner> settles(Facts facts) {
    return with(facts).flatMap(EscalationPath.ReachedLevel::owner);
  }

  /** Returns the next level, or empty after the last. */
  public Optional<EscalationPath.ReachedLevel> next(Facts facts) {
    return with(facts).flatMap(reachedLevel -> path.from(reachedLevel.number() + 1, facts));
  }

  /** Returns the current level's deadline, if it has a time limit. */
  Optional<DeadlineCalculation> deadline(Facts facts, WorkingCalendar calendar) {
    return with(facts)
        .filter(reachedLevel -> reachedLevel.owner().isPresent())
        .flatMap(reachedLevel -> reachedLevel.level().within())
        .map(limit -> limit.from(since, calendar));
  }

  /** Returns the rule of the current level. */
  Rule rule(Facts facts) {
    return with(facts).flatMap(reachedLevel -> reachedLevel.level().rule()).orElse(path.rule());
  }
}
