package org.candour.application.reporting.periodreports;

import org.candour.engine.validation.Strictness;

/** What a report's tables are drafted for. */
enum DraftPurpose {
  /** The caller's screen, where counts of people are exact if they can open the cases. */
  READER,
  /** The same for an API version before 2027-01-02, which also had attendance and budgets. */
  EARLIER_CLIENT,
  /** A download, from which small counts of people are withheld. */
  PREVIEW,
  /** The version that is sent, whose quotations are searched for the details of every case. */
  RELEASE;

  /** Returns the purpose of a reading by a page or client at this level. */
  static DraftPurpose ofReader(Strictness strictness) {
    return strictness.includes(Strictness.RELEASE_1_2) ? READER : EARLIER_CLIENT;
  }
}
