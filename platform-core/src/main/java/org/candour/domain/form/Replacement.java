package org.candour.domain.form;

/**
 * What has taken the place of a question or duty that users are no longer given. Its id stays in
 * the framework, so integrations can still send it and earlier answers keep their label.
 */
public enum Replacement {
  /** The case record shows the answer. */
  RECORD("the record"),
  /** The answer is written in the review's report, which cannot be signed off without it. */
  REPORT("the report"),
  /** Nothing is recorded. A step's guidance says what to do. */
  GUIDANCE("guidance");

  private final String keyword;

  Replacement(String keyword) {
    this.keyword = keyword;
  }

  /** Returns its name in a framework. */
  public String keyword() {
    return keyword;
  }
}
