package org.candour.domain.journal;

/** What a delayed review is waiting for. The list is the same in every policy. */
public enum DelayKind {
  CRIMINAL_PROCEEDINGS("Criminal proceedings", "Delayed for criminal proceedings"),
  INQUEST("Inquest", "Delayed for an inquest"),
  COURT_PROCEEDINGS("Other court proceedings", "Delayed for court proceedings"),
  INVESTIGATION("Another investigation", "Delayed for another investigation"),
  INFORMATION("Waiting for information", "Delayed while waiting for information"),
  REVIEWER("Waiting for a reviewer", "Delayed while waiting for a reviewer"),
  OTHER("Another reason", "Delayed");

  private final String label;
  private final String statusText;

  DelayKind(String label, String statusText) {
    this.label = label;
    this.statusText = statusText;
  }

  public String label() {
    return label;
  }

  public String statusText() {
    return statusText;
  }
}
