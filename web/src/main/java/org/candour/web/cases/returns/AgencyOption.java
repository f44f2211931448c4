package org.candour.web.cases.returns;

import java.util.List;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.TextField;

/**
 * An agency or organisation that can be selected on the request form.
 *
 * @param id the id of its checkbox
 * @param hint who its contacts are, or that it has none
 * @param people the candidates for its contact in this case
 * @param newContact the inputs for a new contact; empty if there is no need to offer them
 * @param needsContact whether no contact of it has an email address
 * @param contactTyped whether a new contact has been typed in
 */
public record AgencyOption(
    String id,
    String value,
    String label,
    String hint,
    boolean selected,
    List<Question.Pick> people,
    List<TextField> newContact,
    boolean needsContact,
    boolean contactTyped) {

  /**
   * An agency of the framework with the organisations under it.
   *
   * @param agency the agency itself; empty if it has been asked already
   * @param folded whether there are so many organisations that they are hidden at first
   */
  public record Group(
      String name, List<AgencyOption> agency, List<AgencyOption> organisations, boolean folded) {}
}
