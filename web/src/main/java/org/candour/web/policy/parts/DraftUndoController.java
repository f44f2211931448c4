package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.DraftUndoHandler;

/** Undoes one change to the draft, keeping later changes by others. */
@Path("p/{partnership}/policy/draft/undo")
public class DraftUndoController extends AbstractPageController {
  @Inject DraftLoader drafts;
  @Inject DraftUndoHandler undo;

  /** Redirects a GET to the draft, which lists the changes that can be undone. */
  @GET
  public Response changes() {
    return PageResponses.redirectTo(drafts.open(caller()).url());
  }

  @POST
  public Response undo(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    String upTo = formData.text("upTo");
    return undo.undo(
        draft.caller(),
        draft.draft().draft().id(),
        DraftSaver.baseRevision(draft, formData),
        upTo.matches("[0-9]{1,6}") ? Integer.parseInt(upTo) : 0,
        formData,
        view ->
            PageResponses.redirectTo(
                OpenDraft.withSaved(
                    draft.returnUrl(formData).orElse(draft.chaptersUrl()),
                    view.draft().revision())));
  }
}
