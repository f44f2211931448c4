package org.candour.api.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.reviews.letters.LetterService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** REST endpoint that generates the request letter for an agency that does not sign in. */
@Path(
    "partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/letter")
public class RequestLetterResource extends AbstractResource {
  @Inject LetterService letterService;

  @GET
  @Heavy
  @Produces(MediaType.WILDCARD)
  public Response letter(@QueryParam("format") @DefaultValue("") String format) {
    return DownloadResponses.pdfOrWord(
        format,
        found(letterService.request(user(), new ReturnLocator(reference, review, step, agency))));
  }
}
