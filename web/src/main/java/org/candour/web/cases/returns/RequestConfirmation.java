package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.RequestReceipt;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.people.InvitationLinkPage;

/**
 * What the sender of a request or a chase is told: who was emailed, and who was not and why. An
 * agency that has no contact is left to the warning on every tab of the case.
 *
 * @param complete whether every agency was emailed and can respond
 * @param links the invitation links to pass on by hand
 */
public record RequestConfirmation(
    String heading,
    boolean complete,
    String note,
    List<Line> lines,
    List<InvitationLinkPage> links) {

  /**
   * What happened for one agency.
   *
   * @param fix the links that put right what it reports
   */
  public record Line(String text, List<Link> fix) {}

  static RequestConfirmation of(
      RequestReceipt receipt,
      ReturnRequestCommand command,
      CaseView view,
      List<InvitationLinkPage> links) {
    List<Line> lines =
        receipt.deliveries().stream()
            .filter(delivery -> delivery.reached() || !cannotRespond(delivery))
            .sorted(Comparator.comparing(RequestReceipt.Delivery::reached))
            .map(
                delivery ->
                    new Line(describe(delivery, receipt), fix(delivery, receipt, command, view)))
            .toList();
    return new RequestConfirmation(
        command instanceof ReturnRequestCommand.ChaseReturns
            ? chaseHeading(receipt)
            : requestHeading(receipt),
        receipt.deliveries().stream()
                .allMatch(delivery -> delivery.reached() && !cannotRespond(delivery))
            && lines.stream().allMatch(line -> line.fix().isEmpty()),
        note(receipt, SandboxId.isSandbox(view.caller().user().partnership())),
        lines,
        links);
  }

  /** Confirms that an agency has a new contact. */
  static RequestConfirmation of(
      ReturnRequestService.NamedContact contact, List<InvitationLinkPage> links) {
    String note = "They were not emailed. Tell them about the request yourself.";
    if (contact.emailed()) {
      note =
          contact.invited()
              ? "We are emailing them the request, with a link to set up their account."
              : "We are emailing them the request.";
    }
    return new RequestConfirmation(
        contact.name() + " is now the contact for this return.",
        contact.emailed(),
        note,
        List.of(),
        links);
  }

  /** Whether agencies were emailed, and the sender has no one to contact and no link to pass on. */
  boolean needsNothingMore() {
    return complete && !lines.isEmpty() && links.isEmpty();
  }

  private static String requestHeading(RequestReceipt receipt) {
    int count = receipt.deliveries().size();
    if (count == 0) {
      return "Request updated. No emails were sent.";
    }
    if (receipt.waiting()) {
      return agencies(count) + " selected. The request has not gone out yet.";
    }
    return "Returns requested from "
        + agencies(count)
        + "."
        + receipt.dueBy().map(day -> " They are due on " + LondonTime.format(day) + ".").orElse("");
  }

  private static String chaseHeading(RequestReceipt receipt) {
    long reached = receipt.deliveries().stream().filter(RequestReceipt.Delivery::reached).count();
    return receipt.emailsSent()
        ? "Reminder sent to " + agencies(reached) + "."
        : "Chase recorded for " + agencies(receipt.deliveries().size()) + ".";
  }

  private static String agencies(long count) {
    return Plural.count(count, "agency", "agencies");
  }

  private static String note(RequestReceipt receipt, boolean practice) {
    if (receipt.deliveries().isEmpty()) {
      return "Agencies will see the change when they open their return.";
    }
    if (practice) {
      return "No emails are sent from a practice area. To see the request, act as an agency’s contact.";
    }
    if (receipt.waiting() && !receipt.emailsSent()) {
      return "Once the earlier steps are complete, contact each agency yourself. This service is not set up to send email.";
    }
    if (!receipt.emailsSent()) {
      return "No emails were sent, because this service is not set up to send email. Contact each agency yourself.";
    }
    return receipt.waiting()
        ? "Contacts will be emailed once the earlier steps are complete."
        : "Emails go out within 10 minutes, or at 7am to anyone who has chosen a daily summary.";
  }

  private static String describe(RequestReceipt.Delivery delivery, RequestReceipt receipt) {
    return delivery.name()
        + (delivery.reached() ? whoWasReached(delivery) : whyNotReached(delivery, receipt));
  }

  private static String whyNotReached(RequestReceipt.Delivery delivery, RequestReceipt receipt) {
    List<String> known = ReturnRow.contacts(delivery.respondents());
    boolean emailExpected = receipt.emailsSent() && !receipt.waiting();
    String lead = emailExpected ? " was not emailed because there is no email address for " : ": ";
    return lead + String.join("; ", known) + "." + accessReminder(delivery);
  }

  private static String whoWasReached(RequestReceipt.Delivery delivery) {
    List<String> emailed = new ArrayList<>(delivery.emailed());
    delivery.mailbox().ifPresent(mailbox -> emailed.add("the team mailbox"));
    String text = emailed.isEmpty() ? ":" : ": emailed " + Sentence.and(emailed) + ".";
    if (!delivery.invited().isEmpty()) {
      String verb = emailed.isEmpty() ? " invited " : " Invited ";
      text += verb + Sentence.and(delivery.invited()) + " by email to set up an account.";
    }
    return text + accessReminder(delivery);
  }

  private static String accessReminder(RequestReceipt.Delivery delivery) {
    return delivery.inviteeNeedsAccess()
        ? " Once the new contact accepts, add them to this case."
        : "";
  }

  private static boolean cannotRespond(RequestReceipt.Delivery delivery) {
    return delivery.respondents().people().isEmpty() && delivery.respondents().invitees().isEmpty();
  }

  private static List<Link> fix(
      RequestReceipt.Delivery delivery,
      RequestReceipt receipt,
      ReturnRequestCommand command,
      CaseView view) {
    if (delivery.inviteeNeedsAccess()) {
      return List.of(Link.to("Who can see this case", CaseHeader.url(view) + "/access"));
    }
    boolean needsAddress =
        receipt.emailsSent()
            && !cannotRespond(delivery)
            && !delivery.respondents().hasEmailContact();
    return needsAddress && !receipt.waiting()
        ? List.of(
            Link.to(
                "Add a contact for " + delivery.name(),
                ReturnUrls.tab(view)
                    + Urls.of(command.review(), command.step(), delivery.agency())
                    + "/change?do=contact"))
        : List.of();
  }
}
