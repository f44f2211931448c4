package org.candour.web.cases.returns;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.common.Link;

/**
 * One agency's line on the Returns tab or the case overview.
 *
 * @param contacts who can respond, with their telephone numbers; shown to the business unit only
 * @param detail the due date, how late it is, or the date received or closed
 * @param note the answer given, why it was closed, or the last chase and its promise
 * @param warning the answers that are not those that the policy needs; may be empty
 * @param author who sent it; empty until it is received
 * @param contents how many events and files it has; may be empty
 */
public record ReturnRow(
    String agency,
    String name,
    List<String> contacts,
    AgencyReturn.Status status,
    boolean moreTimeRequested,
    boolean inAudit,
    boolean unconfirmed,
    boolean foundLater,
    String detail,
    String note,
    String warning,
    String author,
    String contents,
    Actions actions) {

  /**
   * What the reader can do. Each is a URL, or empty if they cannot.
   *
   * @param canAsk whether it has yet to be asked for a duty that has no due date
   * @param chase the forms of Waiting for others that chase it
   */
  public record Actions(
      String read,
      boolean canAsk,
      List<Link> chase,
      String addContact,
      String letter,
      String upload,
      String record,
      String change,
      String reopen) {}

  /** In an audit, "Outstanding" would read as a grade. */
  public String label() {
    if (inAudit && !moreTimeRequested && status == AgencyReturn.Status.OUTSTANDING) {
      return "Not yet received";
    }

    if (foundLater) {
      return AgencyReturn.FOUND_LATER_LABEL;
    }
    if (unconfirmed) {
      return "Unconfirmed nil return";
    }
    return moreTimeRequested ? "More time requested" : status.label();
  }

  public String colour() {
    if (moreTimeRequested || unconfirmed || !warning.isEmpty()) {
      return "yellow";
    }
    return switch (status) {
      case NOT_RECEIVED -> "red";
      case RECEIVED, NIL_RETURN -> "green";
      case OUTSTANDING, NOT_REQUESTED, CLOSED -> "grey";
    };
  }

  public boolean isClosed() {
    return status == AgencyReturn.Status.CLOSED;
  }

  /** Whether it was sent in full, so that its date and status can be left out of a narrow page. */
  public boolean isPlainlyReceived() {
    return status == AgencyReturn.Status.RECEIVED && !foundLater && !unconfirmed;
  }

  /** Describes an agency's contacts, including those who are invited. */
  static List<String> contacts(Respondents respondents) {
    return Stream.concat(respondents.people().stream(), respondents.invitees().stream())
        .map(OrganisationContact::label)
        .toList();
  }
}
