package org.candour.domain.form;

/**
 * How a fact of a case may change.
 *
 * @param staysYes whether only a correction can undo a yes, because it records that something
 *     happened
 * @param newlyRequired whether clients of older API versions are flagged, rather than refused, for
 *     undoing that yes or for a date in the wrong order
 */
public record FactRules(boolean staysYes, boolean newlyRequired) {
  public static final FactRules NONE = new FactRules(false, false);
}
