package org.candour.web.reporting.board;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.jspecify.annotations.Nullable;

/** Shows the partnership overview and the review log behind it. */
@Path("p/{partnership}/overview")
@Controller
@RequestScoped
public class BoardOverviewController {

  @Inject Casework casework;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response overview(
      @QueryParam("year") @Nullable String year, @Context SecurityContext security) {
    BoardOverview overview =
        casework
            .boardOverview()
            .view(PageCallerResolver.tenantUser(partnership, security), Optional.ofNullable(year))
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "board/overview.vm",
        Page.of(overview.caller(), MenuSection.OVERVIEW, "Partnership overview"),
        BoardOverviewPage.of(overview));
  }

  @GET
  @Path("reviews")
  public Response log(
      @QueryParam("year") @Nullable String year, @Context SecurityContext security) {
    ReviewLog log =
        casework
            .boardOverview()
            .log(PageCallerResolver.tenantUser(partnership, security), Optional.ofNullable(year))
            .orElseThrow(NotFoundException::new);
    String overview = Urls.of("p", partnership, "overview") + "?year=" + log.year().id();
    return pages.show(
        "board/log.vm",
        Page.of(log.caller(), MenuSection.OVERVIEW, "Review log")
            .withBreadcrumbs(Link.to("Overview", overview)),
        ReviewLogPage.of(log));
  }
}
