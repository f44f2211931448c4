package org.candour.web.cases.matters;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads a register as a spreadsheet. */
@Path("p/{partnership}/business/{register}/spreadsheet")
public class RegisterDownload extends AbstractController {
  @Inject MatterService matterService;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response download(@PathParam("register") String type) {
    return DownloadResponses.workbook(
        found(matterService.register(user(), type).map(MatterRegister::spreadsheet)));
  }
}
