package org.candour.web.reviews.reports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.web.common.PageCallerResolver;

/**
 * Serves the letterhead's logo for the preview. It renders no page, so it is not an MVC controller.
 */
@Path("p/{partnership}/letterhead/logo")
@RequestScoped
public class LogoDownload {

  @Inject Casework casework;

  @GET
  public Response logo(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    return casework
        .letterhead()
        .find(PageCallerResolver.tenantUser(partnership, security))
        .filter(LetterheadRow::hasLogo)
        .map(
            row ->
                Response.ok(row.logo().array(), "image/png")
                    .header(HttpHeaders.CACHE_CONTROL, "no-store")
                    .build())
        .orElseThrow(NotFoundException::new);
  }
}
