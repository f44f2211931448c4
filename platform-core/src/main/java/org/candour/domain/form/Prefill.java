package org.candour.domain.form;

/** What a form fills in from the record as a question's answer, which the user can then change. */
public enum Prefill {
  AGENCIES("agencies that took part", FieldKind.NARRATIVE),
  ABSENT_AGENCIES("agencies that did not take part", FieldKind.NARRATIVE),
  DECISION_MAKERS("decision makers", FieldKind.NARRATIVE),
  REVIEWER_NAMED("whether the reviewer is named", FieldKind.YES_NO),
  EARLIEST_REMOVAL("earliest removal date", FieldKind.DAY),
  REFERRAL_IN_PACK("whether the referral is in the pack", FieldKind.YES_NO),
  RETURNS_IN_PACK("whether all returns are in the pack", FieldKind.YES_NO);

  private final String keyword;
  private final FieldKind kind;

  Prefill(String keyword, FieldKind kind) {
    this.keyword = keyword;
    this.kind = kind;
  }

  /** Returns its name in a framework. */
  public String keyword() {
    return keyword;
  }

  /** Returns the kind of question that it can answer. */
  public FieldKind kind() {
    return kind;
  }
}
