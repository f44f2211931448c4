package org.candour.web.policy.tasks;

/**
 * One row of the set-up task list.
 *
 * @param href where it is done; empty if it cannot be started yet
 * @param skip the id that marks it as needing no change; empty if it cannot be marked
 */
public record SetupStep(String name, String hint, String href, Status status, String skip) {

  /** How far a task has come. */
  public enum Status {
    CANNOT_START("Cannot start yet", "grey"),
    NOT_NEEDED("Not needed", "grey"),
    TO_DO("To do", "blue"),
    OPTIONAL("Optional", "grey"),
    INVITED("Invitation sent", "yellow"),
    AWAITING_APPROVAL("Awaiting approval", "yellow"),
    COMPLETED("Completed", "green");

    private final String label;
    private final String colour;

    Status(String label, String colour) {
      this.label = label;
      this.colour = colour;
    }

    public String label() {
      return label;
    }

    public String colour() {
      return colour;
    }
  }

  boolean isOutstanding() {
    return status != Status.COMPLETED && status != Status.OPTIONAL && status != Status.NOT_NEEDED;
  }
}
