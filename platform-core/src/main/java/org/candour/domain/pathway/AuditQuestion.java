package org.candour.domain.pathway;

/**
 * One question of an audit.
 *
 * @param id stays the same when the question is reworded or copied to a later audit
 */
public record AuditQuestion(String id, String text, Kind kind) {
  /** How a question is answered. */
  public enum Kind {
    OPEN("Open"),
    GRADED("Graded"),
    NUMERIC("Numeric");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }
}
