package org.candour.web.cases.overview;

import java.util.List;
import org.candour.web.cases.DueLabel;

/**
 * Something that others owe, under "Waiting for others".
 *
 * @param details what a named person is in the case, such as "Reviewer", and whom to ring
 * @param reminder the form that reminds the agencies; at most one
 */
public record WaitingRow(
    String who, List<String> details, String what, DueLabel due, List<Reminder> reminder) {

  /** The fields of the form that chases agencies on the Returns tab. */
  public record Reminder(String action, String step, List<String> agencies, String label) {}
}
