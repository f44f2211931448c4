package org.candour.application.common.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A row in the deadline projection of a case or body.
 *
 * @param review the review it belongs to; empty for a duty of the case or body itself
 * @param rule the rule that requires it
 * @param responsibleParty the responsible party
 * @param reminderLevel its level on the escalation path of reminders, from 0
 * @param occurrence identifies the anchoring entry and the due time, so that a moved deadline
 *     counts as a new one
 * @param dueAt the first instant that counts as late
 * @param state a label chosen by the caller; a deadline that is no longer open has no row
 */
public record DueRow(
    Optional<String> review,
    String rule,
    String step,
    String responsibleParty,
    int reminderLevel,
    String occurrence,
    Instant dueAt,
    String state) {
  /** The state of a target date, which is never overdue. */
  public static final String AIM = "target";

  /**
   * The state of recurring work that is nobody's task: its group has not met, or it has begun in a
   * matter.
   */
  public static final String DORMANT = "dormant";

  /** How long before it is due a recurring duty becomes a task. */
  public static final Duration NOTICE = Duration.ofDays(28);
}
