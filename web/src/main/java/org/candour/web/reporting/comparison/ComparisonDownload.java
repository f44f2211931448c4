package org.candour.web.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads the comparison as a board paper. It renders no page, so it is not an MVC controller.
 */
@Path("scrutiny/paper")
@RequestScoped
public class ComparisonDownload {

  @Inject Casework casework;

  @QueryParam("type")
  @DefaultValue("")
  String type = "";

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

  private GeneratedPaper paper(SecurityContext security) {
    return casework
        .comparisons()
        .paper(PageCallerResolver.person(security), type)
        .orElseThrow(NotFoundException::new);
  }
}
