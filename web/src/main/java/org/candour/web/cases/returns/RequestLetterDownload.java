package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.reviews.letters.LetterService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads the request letter for an agency that does not sign in, as a Word document or PDF. */
@Path(AbstractReturnController.PATH + "/letter")
public class RequestLetterDownload extends AbstractController {
  @Inject LetterService letterService;

  @GET
  @Heavy
  public Response letter(@QueryParam("format") @DefaultValue("") String format) {
    return DownloadResponses.pdfOrWord(
        format,
        found(letterService.request(user(), new ReturnLocator(reference, review, step, agency))));
  }
}
