package org.candour.web.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.store.PageOfCases;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads the case list and the deadline list as spreadsheets. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/spreadsheets")
@RequestScoped
public class ListDownloads {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;

  @PathParam("partnership")
  String partnership = "";

  /**
   * Downloads the case list.
   *
   * @param found the references of the cases found by a name search, which keeps the name out of
   *     the URL
   */
  @GET
  @Path("cases")
  @RateLimited(RateLimit.EXPORT)
  public Response cases(
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("case") List<String> found,
      @Context SecurityContext security) {
    return DownloadResponses.workbook(
        casework
            .lists()
            .casesFile(
                callers.requireCaller(partnership, security).who(),
                text,
                found.stream().limit(PageOfCases.SIZE).toList()));
  }

  /** Downloads the deadlines as the work list shows them. */
  @GET
  @Path("deadlines")
  @RateLimited(RateLimit.EXPORT)
  public Response deadlines(
      @QueryParam("whose") @DefaultValue("mine") String whose,
      @QueryParam("due") @DefaultValue("all") String due,
      @Context SecurityContext security) {
    return DownloadResponses.workbook(
        casework
            .lists()
            .dueFile(
                callers.requireCaller(partnership, security).who(),
                new ListRows.WorkFilter(!whose.equals("all"), ListRows.WorkFilter.Due.of(due))));
  }
}
