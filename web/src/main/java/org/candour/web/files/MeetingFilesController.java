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
import org.candour.application.files.AttachmentService;
import org.candour.application.files.AttachmentTarget;
import org.candour.application.files.FilesView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** Lists the files of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/files")
@Controller
@RequestScoped
public class MeetingFilesController {
  @Inject AttachmentService attachments;
  @Inject PageResponses pages;

  /** Shows the files. {@code replaces} names the file that the next upload supersedes. */
  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      @QueryParam("replaces") @DefaultValue("") String replaces,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    FilesView view =
        attachments
            .list(
                PageCallerResolver.tenantUser(partnership, security),
                new AttachmentTarget.AtMeeting(body, meeting))
            .orElseThrow(NotFoundException::new);
    FilesPageLayout frame = FilesPageLayout.of(view);
    return pages.show(
        "files/files.vm",
        frame.page().withBanner(FlashMessage.textFor(done)),
        FilesPage.of(view, frame, "").replacing(replaces));
  }
}
