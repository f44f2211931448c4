package org.candour.application.common.store;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Criteria for listing deadlines: becoming overdue from {@code from} (inclusive) and before {@code
 * before} (exclusive), owed by any of {@code responsibleParty}, not in the state {@code not}, and
 * set by any of {@code rules}. An empty optional is not applied; an empty {@code responsibleParty}
 * set matches nothing.
 *
 * @param orReplies whether a list of others' tasks also has the replies of outside bodies that have
 *     no date
 */
public record DueFilter(
    Optional<Instant> from,
    Optional<Instant> before,
    Optional<Set<String>> responsibleParty,
    Optional<String> not,
    Optional<Set<String>> rules,
    boolean orReplies) {
  public DueFilter {
    responsibleParty = responsibleParty.map(Set::copyOf);
  }

  public static DueFilter all() {
    return between(Optional.empty(), Optional.empty());
  }

  /** Matches deadlines from {@code from} (inclusive) to {@code before} (exclusive). */
  public static DueFilter between(Optional<Instant> from, Optional<Instant> before) {
    return new DueFilter(from, before, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  /**
   * Matches deadlines that are overdue at {@code now}. A row's own instant counts as late. Missed
   * targets are excluded.
   */
  public static DueFilter overdueAt(Instant now) {
    return new DueFilter(
        Optional.empty(),
        Optional.of(now.plusNanos(1_000)),
        Optional.empty(),
        Optional.of(DueRow.AIM),
        Optional.empty(),
        false);
  }

  /** Returns a copy with this lower bound (inclusive). */
  public DueFilter since(Instant moment) {
    return new DueFilter(Optional.of(moment), before, responsibleParty, not, rules, orReplies);
  }

  public DueFilter owedBy(Set<String> owes) {
    return new DueFilter(from, before, Optional.of(owes), not, rules, orReplies);
  }

  public DueFilter withoutTargets() {
    return new DueFilter(from, before, responsibleParty, Optional.of(DueRow.AIM), rules, orReplies);
  }

  /** Returns a copy for the deadlines of at least one rule, without their targets. */
  public DueFilter deadlinesOf(Set<String> ruleIds) {
    return new DueFilter(
        from, before, responsibleParty, Optional.of(DueRow.AIM), Optional.of(ruleIds), orReplies);
  }

  public DueFilter withReplies() {
    return new DueFilter(from, before, responsibleParty, not, rules, true);
  }

  /** Whether a row meets every criterion. */
  public boolean matches(DueRow row) {
    return from.filter(row.dueAt()::isBefore).isEmpty()
        && before.map(row.dueAt()::isBefore).orElse(true)
        && responsibleParty.map(owners -> owners.contains(row.responsibleParty())).orElse(true)
        && rules.map(ids -> ids.contains(row.rule())).orElse(true)
        && !not.equals(Optional.of(row.state()));
  }
}
