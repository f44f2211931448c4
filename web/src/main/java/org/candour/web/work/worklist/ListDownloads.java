package org.candour.web.work.worklist;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.application.work.worklist.CaseListFilter;
import org.candour.application.work.worklist.ListService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads the case list and the deadline list as spreadsheets. */
@Path("p/{partnership}/spreadsheets")
public class ListDownloads extends AbstractController {
  @Inject ListService listService;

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
      @QueryParam("status") @DefaultValue("") String status,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("stage") @DefaultValue("") String stage,
      @QueryParam("outcome") @DefaultValue("") String outcome,
      @QueryParam("case") List<String> found) {
    CaseListFilter filter = new CaseListFilter(status, new ReviewFilter(type, stage, outcome));
    return DownloadResponses.workbook(
        listService.casesFile(
            caller().user(), text, filter, found.stream().limit(PageOfCases.SIZE).toList()));
  }

  /** Downloads the deadlines as the work list shows them. */
  @GET
  @Path("deadlines")
  @RateLimited(RateLimit.EXPORT)
  public Response deadlines(
      @QueryParam("whose") @DefaultValue("mine") String whose,
      @QueryParam("due") @DefaultValue("all") String due) {
    return DownloadResponses.workbook(
        listService.dueFile(
            caller().user(),
            new ListRows.WorkFilter(!whose.equals("all"), ListRows.WorkFilter.Due.of(due))));
  }
}
