package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.returns.WordForm;
import org.candour.http.DownloadResponses;

/** Downloads a request's blank Word form. */
@Path(AbstractReturnController.PATH + "/form")
public class WordFormDownload extends AbstractUploadController {
  @GET
  public Response download() {
    return DownloadResponses.word(WordForm.of(open()).paper());
  }
}
