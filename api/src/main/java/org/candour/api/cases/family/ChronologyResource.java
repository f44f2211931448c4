package org.candour.api.cases.family;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.common.store.ReadKind;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** REST endpoint for the merged chronology of a case. */
@Path("partnerships/{partnership}/cases/{reference}/chronology")
@RequestScoped
public class ChronologyResource extends AbstractResource {

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public ChronologyResponse read() {
    return ChronologyResponse.of(openCase(ReadKind.PAPER));
  }

  @GET
  @Path("word")
  @Heavy
  public Response word() {
    return DownloadResponses.word(ChronologyDocuments.of(openCase(ReadKind.PAPER)).paper());
  }

  @GET
  @Path("excel")
  @Heavy
  public Response excel() {
    return DownloadResponses.workbook(ChronologyDocuments.of(openCase(ReadKind.PAPER)).workbook());
  }
}
