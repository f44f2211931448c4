package org.candour.domain.rule;

/**
 * What the engine does when a rule is broken. A report of something that happened elsewhere is
 * never refused for breaking a rule, only flagged.
 */
public enum Enforcement {
  /** The action is refused. */
  REFUSE,
  /** The action is refused unless the user gives a reason, which is recorded as an override. */
  REFUSE_UNLESS_REASON,
  /** The action is accepted and flagged. */
  WARN,
  /** A reminder is sent. */
  REMIND,
  /** For information only; nothing is enforced. */
  INFORM
}
