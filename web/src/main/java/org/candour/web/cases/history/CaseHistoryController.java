package org.candour.web.cases.history;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateNote;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.jspecify.annotations.Nullable;

/** Shows a case's History tab. */
@Path("p/{partnership}/cases/{reference}/history")
@Controller
@RequestScoped
public class CaseHistoryController extends AbstractController {
  @Inject NoteService noteService;

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    CaseView view = openCase(ReadKind.HISTORY);
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view.caller(), view, done);
    }
    List<PrivateNote> notes =
        noteService.list(user(), reference, ReadKind.HISTORY).orElseGet(List::of);
    NotesPanel panel = NotesPanel.of(view, notes, false, LondonTime.dayOf(now()));
    return HistoryTab.flow(view, panel, FlashMessage.textFor(done)).show();
  }
}
