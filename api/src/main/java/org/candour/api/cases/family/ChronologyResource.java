package org.candour.api.cases.family;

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
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for the merged chronology of a case. */
@Path("partnerships/{partnership}/cases/{reference}/chronology")
public class ChronologyResource extends AbstractResource {

  @GET
  public ChronologyResponse read() {
    return ChronologyResponse.of(openCase(ReadKind.PAPER));
  }

  @GET
  @Path("word")
  @Heavy
  @Produces(MediaType.WILDCARD)
  public Response word() {
    return DownloadResponses.word(ChronologyDocuments.of(openCase(ReadKind.PAPER)).paper());
  }

  @GET
  @Path("excel")
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.EXPORT)
  public Response excel() {
    return DownloadResponses.workbook(ChronologyDocuments.of(openCase(ReadKind.PAPER)).workbook());
  }
}
