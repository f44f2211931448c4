package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.tenancy.PersonId;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.eclipse.microprofile.config.Config;

/**
 * Handles the invitation buttons on the People page: send again, withdraw, and confirm or decline
 * an account.
 */
@Path("p/{partnership}/people/invited")
@Controller
@RequestScoped
public class InvitedController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Config config;

  /**
   * Redirects a GET, as after an expired session, to the people page, which lists the invitations.
   */
  @GET
  public Response people(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    return Pages.goTo(PeopleAddress.people(callers.enter(partnership, security)));
  }

  @POST
  public Response send(
      @PathParam("partnership") String partnership,
      MultivaluedMap<String, String> sent,
      @Context HttpServletRequest request,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    Command.OnPeople command = command(said);
    return OutcomePage.of(
        casework.people().on(caller.who(), command, TermsFields.terms(said)),
        now -> completed(now, message(command), caller, pages, request),
        (status, reasons) ->
            pages.show(
                status,
                "people/people.vm",
                PeopleAddress.page(caller, "People").failing(true),
                PeoplePage.of(
                        casework
                            .people()
                            .view(caller.who(), Optional.empty())
                            .orElseThrow(NotFoundException::new),
                        LeftPart.none(),
                        caller)
                    .failing(reasons.stream().map(r -> FieldError.of(r, "")).toList())));
  }

  private Command.OnPeople command(Submitted form) {
    boolean handsOver = config.getOptionalValue("candour.mail.host", String.class).isEmpty();
    return switch (form.text("do")) {
      case "confirm" -> new Command.ConfirmAccount(accountRequest(form));
      case "decline" -> new Command.DeclineAccount(accountRequest(form), handsOver);
      case "withdraw" -> new Command.WithdrawInvitation(invitee(form));
      default -> new Command.InviteAgain(invitee(form), handsOver);
    };
  }

  private static PersonId invitee(Submitted form) {
    return form.person("who").orElseThrow(NotFoundException::new);
  }

  private static long accountRequest(Submitted form) {
    try {
      return Long.parseLong(form.text("request"));
    } catch (NumberFormatException notANumber) {
      throw new NotFoundException();
    }
  }

  private static Done message(Command.OnPeople command) {
    if (command instanceof Command.ConfirmAccount) {
      return Done.ACCOUNT_CONFIRMED;
    }
    if (command instanceof Command.DeclineAccount) {
      return Done.ACCOUNT_DECLINED;
    }
    return command instanceof Command.WithdrawInvitation
        ? Done.INVITATION_WITHDRAWN
        : Done.INVITATION_SENT;
  }

  /** Responds to a successful invitation, showing the link if it is not sent by email. */
  static Response invited(PeopleView now, Caller caller, Pages pages, HttpServletRequest request) {
    return completed(now, Done.INVITATION_SENT, caller, pages, request);
  }

  private static Response completed(
      PeopleView now, Done message, Caller caller, Pages pages, HttpServletRequest request) {
    return now.link()
        .map(
            link ->
                pages.show(
                    "people/link.vm",
                    PeopleAddress.below(caller, "A link for " + link.name()),
                    HandedLink.of(link, request)))
        .orElseGet(() -> Pages.goTo(PeopleAddress.people(caller), message));
  }
}
