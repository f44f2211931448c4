package org.candour.web.cases.returns;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.returns.ReturnView;
import org.candour.http.DownloadResponses;
import org.candour.web.common.PageResponses;

/** Downloads a file that is being checked. */
@Path(AbstractReturnController.PATH + "/upload/file")
public class UploadedFileDownload extends AbstractUploadController {
  @GET
  public Response download(@QueryParam("upload") @DefaultValue("") String token) {
    ReturnView view = open();
    return uploads
        .original(view, token)
        .map(DownloadResponses::held)
        .orElseGet(() -> PageResponses.redirectTo(UploadPage.of(view).checkUrl(token)));
  }
}
