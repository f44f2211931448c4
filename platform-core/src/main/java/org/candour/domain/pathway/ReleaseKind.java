package org.candour.domain.pathway;

/** What a release is, as the public page labels it. The constants' names are stored. */
public enum ReleaseKind {
  REVIEW("Review"),
  BULLETIN("Learning bulletin"),
  ANNUAL_REPORT("Annual report"),
  GUIDANCE("Guidance"),
  MEETING("Public meeting");

  private final String label;

  ReleaseKind(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
