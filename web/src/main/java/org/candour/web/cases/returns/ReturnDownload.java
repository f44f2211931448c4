package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** Downloads a return as a PDF. */
@Path(AbstractReturnController.PATH + "/download")
public class ReturnDownload extends AbstractReturnController {
  @GET
  @Heavy
  public Response download() {
    CaseReturns returns = tab.open(user(), reference);
    return returns
        .read(find(returns.view()))
        .filter(received -> !received.isWithheld())
        .map(received -> DownloadResponses.pdf(received.paper()))
        .orElseThrow(NotFoundException::new);
  }
}
