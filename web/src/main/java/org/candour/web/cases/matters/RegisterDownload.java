package org.candour.web.cases.matters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;

/** Downloads a register as a spreadsheet. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/business/{register}/spreadsheet")
@RequestScoped
public class RegisterDownload {
  @Inject Casework casework;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response download(
      @PathParam("partnership") String partnership,
      @PathParam("register") String type,
      @Context SecurityContext security) {
    return casework
        .matters()
        .register(PageCallerResolver.tenantUser(partnership, security), type)
        .map(MatterRegister::spreadsheet)
        .map(DownloadResponses::workbook)
        .orElseThrow(NotFoundException::new);
  }
}
