package org.candour.web.files;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FilesView;
import org.candour.casework.files.Where;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Lists the files of a case. */
@Path("p/{partnership}/cases/{reference}/files")
@Controller
@RequestScoped
public class CaseFilesController {
  @Inject Attachments attachments;
  @Inject Pages pages;

  /**
   * Shows the files. {@code to} preselects what the next upload belongs to, and {@code replaces}
   * the file that it supersedes.
   */
  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @QueryParam("to") @DefaultValue("") String to,
      @QueryParam("replaces") @DefaultValue("") String replaces,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    FilesView view =
        attachments
            .list(PageCallers.who(partnership, security), new Where.InCase(reference))
            .orElseThrow(NotFoundException::new);
    if (view.inCase().filter(its -> !its.toDeclare().isEmpty()).isPresent()) {
      return Pages.goTo(FilesFrame.of(view).above() + "/declare");
    }
    FilesFrame frame = FilesFrame.of(view);
    return pages.show(
        "files/files.vm",
        frame.page().saying(Done.words(done)),
        FilesPage.of(view, frame, to).replacing(replaces));
  }
}
