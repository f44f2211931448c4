package org.candour.web.cases.returns;

import java.util.List;
import java.util.stream.Collectors;
import org.candour.web.common.form.Question;
import org.candour.web.people.organisations.OrganisationContactFields;

/**
 * An agency or organisation that can be selected on the request form.
 *
 * @param id the id of its checkbox
 * @param hint who its contacts are, or that it has none
 * @param people the candidates for its contact in this case
 * @param newContact the inputs for a new contact
 * @param needsContact whether no contact of it has an email address
 */
public record AgencyOption(
    String id,
    String value,
    String label,
    String hint,
    boolean selected,
    List<Question.Pick> people,
    OrganisationContactFields newContact,
    boolean offersNewContact,
    boolean needsContact) {

  /**
   * An agency of the framework with the organisations under it.
   *
   * @param agency the agency itself; empty if it has been asked already
   * @param folded whether there are so many organisations that they are hidden at first
   */
  public record Group(
      String name, List<AgencyOption> agency, List<AgencyOption> organisations, boolean folded) {
    /** Returns the value of the checkbox that selects all of its organisations. */
    public String organisationIds() {
      return organisations.stream().map(AgencyOption::value).collect(Collectors.joining(","));
    }
  }
}
