package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.cases.files.AttachmentService;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/** Downloads an audit's report and the files on its worksheets. It renders no page. */
@Path("p/{partnership}/scrutiny/audits/{reference}/download")
@RequestScoped
public class ScrutinyAuditDownload {

  @Inject Casework casework;
  @Inject AttachmentService attachments;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  @Path("word")
  @Heavy
  public Response word(@Context SecurityContext security) {
    return DownloadResponses.word(paper(security));
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf(@Context SecurityContext security) {
    return DownloadResponses.pdf(paper(security));
  }

  @GET
  @Path("{place: \\d{1,9}}/{file}")
  public Response file(
      @PathParam("place") int position,
      @PathParam("file") String file,
      @Context SecurityContext security) {
    return casework
        .scrutinyAudits()
        .file(
            PageCallerResolver.tenantUser(partnership, security),
            reference,
            position,
            file,
            attachments)
        .map(DownloadResponses::file)
        .orElseThrow(NotFoundException::new);
  }

  private GeneratedPaper paper(SecurityContext security) {
    return casework
        .scrutinyAudits()
        .paper(PageCallerResolver.tenantUser(partnership, security), reference)
        .orElseThrow(NotFoundException::new);
  }
}
