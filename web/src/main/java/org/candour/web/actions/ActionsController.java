package org.candour.web.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.actions.ActionsWanted;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Caller;
import org.candour.journal.Basis;
import org.candour.time.Civil;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Done;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Lists actions across all cases, and as a printable report for a board. */
@Path("p/{partnership}/actions")
@Controller
@RequestScoped
public class ActionsController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @QueryParam("agency")
  @DefaultValue("")
  String agency = "";

  @QueryParam("type")
  @DefaultValue("")
  String type = "";

  @QueryParam("which")
  @DefaultValue("")
  String which = "";

  @QueryParam("text")
  @DefaultValue("")
  String text = "";

  @GET
  public Response list(
      @QueryParam("page") @DefaultValue("1") int page,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    ActionsWanted wanted = ActionsAsked.of(agency, type, which, text);
    return pages.show(
        "actions/actions.vm",
        Page.of(caller, MenuSection.ACTIONS, "Actions").saying(Done.words(done)),
        ActionsPage.of(
            casework.actions().list(caller.who(), wanted, Math.max(1, page)),
            caller,
            wanted,
            Civil.dayOf(casework.now())));
  }

  /** Sends reminders for all overdue actions, with one command per case. */
  @POST
  public Response remind(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(form);
    if (!caller.runs() || !said.is("do", "remind")) {
      throw new NotFoundException();
    }
    casework
        .actions()
        .overdue(caller.who())
        .forEach(
            (reference, actions) ->
                casework
                    .cases()
                    .on(
                        caller.who(),
                        reference,
                        new Command.RemindActions(actions),
                        terms(said, reference)));
    return Pages.goTo(
        ActionsPage.base(caller) + "?which=" + ActionsWanted.Which.OVERDUE.code(), Done.REMINDED);
  }

  /**
   * Derives an idempotency key for each case, so that submitting twice sends no second reminder.
   */
  private static Terms terms(Submitted said, String reference) {
    return new Terms(
        Basis.ACT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        said.key().map(key -> key + "-" + reference));
  }

  /** Shows all matching actions on one page, grouped by recommendation. */
  @GET
  @Path("board")
  public Response board(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    ActionsWanted wanted = ActionsAsked.of(agency, type, which, text);
    return pages.show(
        "actions/board.vm",
        Page.of(caller, MenuSection.ACTIONS, "Actions for a board").under(ActionsPage.link(caller)),
        BoardPage.of(
            casework.actions().whole(caller.who(), wanted),
            caller,
            wanted,
            Civil.dayOf(casework.now())));
  }
}
