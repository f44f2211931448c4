package org.candour.web.common;

/** The sections of the service. A page names its section so that the menu can mark it. */
public enum MenuSection {
  WORK("/work"),
  OVERVIEW("/overview"),
  APPROVALS("/approvals"),
  CASES("/cases"),
  ACTIONS("/actions"),
  BUSINESS("/business"),
  LEARNING("/learning"),
  MEETINGS("/meetings"),
  REFER("/refer"),
  PEOPLE("/people"),
  POLICY("/policy"),
  SCRUTINY("/scrutiny"),
  SUBJECT_ACCESS("/subject-access"),
  ACCOUNT("/account");

  private final String path;

  MenuSection(String path) {
    this.path = path;
  }

  String path() {
    return path;
  }
}
