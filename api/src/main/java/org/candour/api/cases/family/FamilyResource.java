package org.candour.api.cases.family;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.family.Genogram;
import org.candour.http.DownloadResponses;

/** REST endpoint that reads the family. Changes are commands on the case. */
@Path("partnerships/{partnership}/cases/{reference}/family")
public class FamilyResource extends AbstractResource {

  @GET
  public FamilyResponse read() {
    return FamilyResponse.of(openCase());
  }

  /** Responds 404 if the caller can see no relative. */
  @GET
  @Path("genogram")
  @Produces(MediaType.WILDCARD)
  public Response genogram() {
    return found(
        Genogram.of(openCase())
            .map(genogram -> DownloadResponses.svg("Genogram", genogram.drawing())));
  }
}
