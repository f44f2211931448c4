package org.candour.domain.journal;

/**
 * How an entry arose: as an action in the service, or as a report of something that happened
 * elsewhere.
 */
public enum EntryBasis {
  /** Done in the service. Refused if it breaks a blocking rule. */
  ACT,
  /**
   * Happened elsewhere and was entered later. Always recorded, but has no effect if it broke a
   * blocking rule.
   */
  REPORT
}
