package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.crypto.IssuedInvitationLink;

/**
 * What a request or a chase did, for telling the sender exactly who was emailed.
 *
 * @param deliveries one for each agency that was newly asked or was chased
 * @param emailsSent whether this partnership's emails are sent at all
 * @param waiting whether the step is not open yet, so that the request goes out later
 * @param dueBy the earliest due date of these agencies
 * @param links the invitation links that the sender has to pass on
 */
public record RequestReceipt(
    List<Delivery> deliveries,
    boolean emailsSent,
    boolean waiting,
    Optional<LocalDate> dueBy,
    List<IssuedInvitationLink> links) {
  public RequestReceipt {
    deliveries = List.copyOf(deliveries);
    links = List.copyOf(links);
  }

  /**
   * What was sent to one agency.
   *
   * @param emailed the names of the people who are emailed the request or reminder
   * @param invited the names of the people who are emailed an invitation
   * @param mailbox the team mailbox, if it is emailed
   * @param respondents who can respond for the agency, whether or not they are emailed
   * @param inviteeNeedsAccess whether an invitee will have to be added to the case on accepting,
   *     because others already represent the agency in it
   */
  public record Delivery(
      String agency,
      String name,
      List<String> emailed,
      List<String> invited,
      Optional<String> mailbox,
      Respondents respondents,
      boolean inviteeNeedsAccess) {
    public Delivery {
      emailed = List.copyOf(emailed);
      invited = List.copyOf(invited);
    }

    /** Returns whether any email goes to the agency. */
    public boolean reached() {
      return !emailed.isEmpty() || !invited.isEmpty() || mailbox.isPresent();
    }
  }
}
