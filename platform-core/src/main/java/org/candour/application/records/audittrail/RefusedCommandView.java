package org.candour.application.records.audittrail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.rule.Rule;

/**
 * A refused command as shown to the caller.
 *
 * @param name the name of the user who issued it, or a placeholder if they are unknown in the
 *     partnership
 * @param operation the stored name of the command
 * @param wanted a description of the command
 * @param reference the case reference; empty if there is no case that the caller can access
 * @param rules the rules that caused the refusal
 * @param stale whether it was refused because the user's view was out of date
 */
public record RefusedCommandView(
    Instant at,
    String name,
    String operation,
    String wanted,
    Optional<String> reference,
    Optional<ListRows.MeetingRow> meeting,
    List<ViolatedRule> rules,
    boolean stale) {
  public RefusedCommandView {
    rules = List.copyOf(rules);
  }

  /**
   * A rule that caused a refusal.
   *
   * @param stated the rule as stated in the newest policy that contains it
   * @param today whether the current policy contains it
   */
  public record ViolatedRule(String id, Optional<Rule> stated, boolean today) {}
}
