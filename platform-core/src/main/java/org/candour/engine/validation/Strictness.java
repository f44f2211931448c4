package org.candour.engine.validation;

/**
 * Which requirements refuse a command. One that does not is flagged on the entry instead. Each
 * level has the requirements of those before it.
 */
public enum Strictness {
  /**
   * For API versions before 2026-12-26, which cannot supply documents or newly required answers.
   */
  LENIENT,

  /** For API version 2026-12-26, which predates the strict requirements. */
  PARTIAL,

  /**
   * For API version 2026-12-30, which has the requirements of release 1.0.0. A strict installation
   * raises earlier versions to this level, and no further.
   */
  STRICT,

  /** For API version 2026-12-31, which has the requirements of release 1.1.0. */
  RELEASE_1_1,

  /** For API version 2027-01-02, which has the requirements of release 1.2.0. */
  RELEASE_1_2,

  /** For pages, and the API version that has not been released. */
  FULL;

  /** Whether the requirements that were introduced at that level apply at this one. */
  public boolean includes(Strictness level) {
    return compareTo(level) >= 0;
  }
}
