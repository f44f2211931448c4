package org.candour.domain.journal;

/** Whether a step was done in the service, or before its review was added to it. */
public enum Provenance {
  IN_SERVICE,
  OUTSIDE,
  OUTSIDE_UNDATED;

  /** How every page and report marks a step that was done outside. */
  public static final String LABEL = "Done outside Candour";

  public static final String NO_DATE = "Date not recorded";
}
