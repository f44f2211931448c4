package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * Handles the invitation buttons on the People page: send again, withdraw, and confirm or decline
 * an account.
 */
@Path("p/{partnership}/people/invited")
public class PendingInvitationController extends AbstractPeopleController {

  @Inject EmailAvailability email;

  /** View model of the page that shows a link to pass on. */
  public record HandOverPage(InvitationLinkPage link, String people) {}

  /**
   * Redirects a GET, as after an expired session, to the people page, which lists the invitations.
   */
  @GET
  public Response people() {
    return PageResponses.redirectTo(PeopleUrls.people(caller()));
  }

  @POST
  public Response send(FormData data) {
    Caller caller = caller();
    PeopleCommand command = command(data);
    return FormFlow.of(form -> peoplePage(caller))
        .submit(
            data,
            onPeople(() -> command),
            view -> completed(view, message(command), caller, request));
  }

  private FormPage peoplePage(Caller caller) {
    PeopleView view = openPeople();
    return new FormPage(
        "people/people.vm",
        PeopleUrls.page(caller, "People"),
        PeoplePage.of(view, UncoveredWorkSection.none(), caller));
  }

  private PeopleCommand command(FormData form) {
    boolean handsOver = !email.hasServer();
    return switch (form.text("do")) {
      case "confirm" -> new InvitationCommand.ConfirmAccount(accountRequest(form));
      case "decline" -> new InvitationCommand.DeclineAccount(accountRequest(form), handsOver);
      case "withdraw" -> new InvitationCommand.WithdrawInvitation(invitee(form));
      default -> new InvitationCommand.ResendInvitation(invitee(form), handsOver);
    };
  }

  private static PersonId invitee(FormData form) {
    return found(form.person("who"));
  }

  private static long accountRequest(FormData form) {
    try {
      return Long.parseLong(form.text("request"));
    } catch (NumberFormatException notANumber) {
      throw new NotFoundException();
    }
  }

  private static FlashMessage message(PeopleCommand command) {
    if (command instanceof InvitationCommand.ConfirmAccount) {
      return FlashMessage.ACCOUNT_CONFIRMED;
    }
    if (command instanceof InvitationCommand.DeclineAccount) {
      return FlashMessage.ACCOUNT_DECLINED;
    }
    return command instanceof InvitationCommand.WithdrawInvitation
        ? FlashMessage.INVITATION_WITHDRAWN
        : FlashMessage.INVITATION_SENT;
  }

  /** Responds to a successful invitation, showing the link if it is not sent by email. */
  static Response invitationResponse(PeopleView view, Caller caller, HttpServletRequest request) {
    return completed(view, FlashMessage.INVITATION_SENT, caller, request);
  }

  private static Response completed(
      PeopleView view, FlashMessage message, Caller caller, HttpServletRequest request) {
    return view.link()
        .map(
            link ->
                PageResponses.show(
                    "people/link.vm",
                    PeopleUrls.subpage(caller, "Invitation link for " + link.name()),
                    new HandOverPage(
                        InvitationLinkPage.of(link, request), PeopleUrls.people(caller))))
        .orElseGet(() -> PageResponses.redirectTo(PeopleUrls.people(caller), message));
  }
}
