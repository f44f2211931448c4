package org.candour.web.cases.family;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.common.store.ReadKind;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/** Downloads the merged chronology. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/cases/{reference}/chronology")
@RequestScoped
public class MergedChronologyDownload {
  @Inject PageCallerResolver callers;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  @Path("word")
  @Heavy
  public Response word(@Context SecurityContext security) {
    return DownloadResponses.word(open(security).paper());
  }

  @GET
  @Path("excel")
  @Heavy
  public Response excel(@Context SecurityContext security) {
    return DownloadResponses.workbook(open(security).workbook());
  }

  private ChronologyDocuments open(SecurityContext security) {
    return ChronologyDocuments.of(
        callers.openCase(partnership, reference, ReadKind.PAPER, security));
  }
}
