package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.web.form.Submitted;
import org.candour.web.policy.UndoPages;
import org.candour.web.shared.Pages;

/** Undoes one change to the draft, keeping later changes by others. */
@Path("p/{partnership}/policy/draft/undo")
@Controller
@RequestScoped
public class UndoController {
  @Inject DraftDoor door;
  @Inject UndoPages undo;

  @PathParam("partnership")
  String partnership = "";

  /** Redirects a GET to the draft, which lists the changes that can be undone. */
  @GET
  public Response changes(@Context SecurityContext security) {
    return Pages.goTo(door.open(partnership, security).home());
  }

  @POST
  public Response undo(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = door.toWrite(partnership, security);
    Submitted said = new Submitted(sent);
    String upTo = said.text("upTo");
    return undo.undo(
        draft.caller(),
        draft.draft().draft().id(),
        DraftSaver.seen(draft, said),
        upTo.matches("[0-9]{1,6}") ? Integer.parseInt(upTo) : 0,
        said,
        done -> Pages.goTo(draft.part("", "") + "&saved=" + done.draft().revision()));
  }
}
