package org.candour.engine.validation;

/** Which requirements refuse a command. One that does not is flagged on the entry instead. */
public enum Strictness {
  /**
   * For API versions before 2026-12-26, which cannot supply documents or newly required answers.
   */
  LENIENT,

  /** For API version 2026-12-26 and framework examples, which predate the strict requirements. */
  PARTIAL,

  /** For pages, API versions from 2026-12-30, and every version if the installation is strict. */
  FULL
}
