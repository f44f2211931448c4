package org.candour.domain.learning;

/** The capacity in which a person attends a learning event. The constants' names are stored. */
public enum AttendeeRole {
  MANAGER("Manager"),
  AUDITOR("Auditor"),
  LEAD_PRACTITIONER("Lead practitioner"),
  OTHER("Another role");

  private final String label;

  AttendeeRole(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
