package org.candour.application.assurance.evidence;

/**
 * Why a file goes to an inspector although it did not pass the name check. The list is fixed so
 * that the access log has no typed text.
 */
public enum FileReason {
  IDENTIFIES_NO_ONE("I have read it, and it identifies no one in a case"),
  REQUIRED_BY_INSPECTOR("The inspector requires it, and may know who it is about");

  private final String label;

  FileReason(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
