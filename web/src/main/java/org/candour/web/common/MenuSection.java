package org.candour.web.common;

import org.candour.application.request.Caller;

/** The sections of the main navigation menu. */
public enum MenuSection {
  WORK("Work", "/work"),
  CASES("Cases", "/cases"),
  ACTIONS("Actions", "/actions"),
  MEETINGS("Meetings", "/meetings"),
  REFER("Refer a case", "/refer"),
  PEOPLE("People", "/people"),
  POLICY("Policy", "/policy"),
  /** Shown only to users who scrutinise or administer the partnership. */
  SCRUTINY("Scrutiny", "/scrutiny"),
  /** For the business unit. */
  SUBJECT_ACCESS("Subject access", "/subject-access");

  private final String label;
  private final String path;

  MenuSection(String label, String path) {
    this.label = label;
    this.path = path;
  }

  boolean isVisibleTo(Caller caller) {
    return switch (this) {
      case SCRUTINY -> caller.scrutinises() || caller.runs();
      case SUBJECT_ACCESS -> caller.runs();
      default -> true;
    };
  }

  String label() {
    return label;
  }

  String path() {
    return path;
  }
}
