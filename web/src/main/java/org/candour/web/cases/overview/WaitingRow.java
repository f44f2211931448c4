package org.candour.web.cases.overview;

import java.util.List;
import org.candour.web.cases.DueLabel;

/**
 * Something that others owe, under "Waiting for others".
 *
 * @param details what a named person is in the case, such as "Reviewer", and whom to ring
 * @param reminder the form that reminds them; at most one
 */
public record WaitingRow(
    String who, List<String> details, String what, DueLabel due, List<Reminder> reminder) {

  /** A button that submits another page's form, already filled in. */
  public record Reminder(String action, List<Field> fields, String label) {}

  /** One hidden field of that form. */
  public record Field(String name, String value) {}
}
