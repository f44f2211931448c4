package org.candour.web.cases;

/**
 * An open task on the case overview.
 *
 * @param href where the reader does it; empty if it is another person's or cannot start yet
 * @param detail who it is for, or when its meeting is
 * @param due its due date in a list; empty if it has none
 * @param dueSentence its due date as a sentence; empty if it has none
 */
public record OverviewTask(
    String name,
    String href,
    String detail,
    String due,
    String dueSentence,
    boolean overdue,
    Priority priority) {
  private static final int LONGEST_BUTTON = 32;

  /** The order in which tasks are offered. */
  public enum Priority {
    /** Agencies need all the time they can get, so asking them comes first. */
    REQUEST,
    OVERDUE,
    BOOKING,
    NORMAL,
    /** Returns that are outstanding but not yet due. */
    WAITING
  }

  /** Returns whether the name is short enough to be the label of a button. */
  public boolean fitsButton() {
    return name.length() <= LONGEST_BUTTON;
  }
}
