package org.candour.web.cases.returns;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.people.organisations.OrganisationContact;

/**
 * One agency's line on the Returns tab.
 *
 * @param contacts who can respond, with their telephone numbers; shown to the business unit only
 * @param detail the due date, or the date received
 * @param note the answer given, or when the agency was last emailed or chased
 * @param readUrl where its return is read; empty until it is received
 * @param chase the label of the button that chases it; empty if it cannot be chased
 * @param addContactUrl where a contact is added; empty if it has one
 */
public record ReturnRow(
    String agency,
    String name,
    List<String> contacts,
    Status status,
    String detail,
    String note,
    String readUrl,
    String chase,
    String addContactUrl) {

  /** The status of a return, in the order in which rows are listed. */
  public enum Status {
    OVERDUE("Overdue", "red"),
    OUTSTANDING("Outstanding", "grey"),
    NOT_SENT("Not requested yet", "grey"),
    RECEIVED("Received", "green"),
    NIL("Nil return", "green"),
    NOT_NEEDED("No longer needed", "grey");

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

    public boolean isAnswered() {
      return this == RECEIVED || this == NIL;
    }
  }

  /** Describes an agency's contacts, including those who are invited. */
  static List<String> contacts(Respondents respondents) {
    return Stream.concat(respondents.people().stream(), respondents.invitees().stream())
        .map(OrganisationContact::label)
        .toList();
  }
}
