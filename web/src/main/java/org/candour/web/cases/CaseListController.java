package org.candour.web.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.work.search.SearchResults;
import org.candour.application.work.worklist.CaseListFilter;
import org.candour.application.work.worklist.CaseOrder;
import org.candour.application.work.worklist.ListService;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;

/** Lists and searches cases. */
@Path("p/{partnership}/cases")
public class CaseListController extends AbstractPageController {
  private static final int MAX_TEXT_LENGTH = 80;

  @Inject ListService listService;
  @Inject PageClock clock;

  @GET
  public Response list(
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("status") @DefaultValue("") String status,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("stage") @DefaultValue("") String stage,
      @QueryParam("outcome") @DefaultValue("") String outcome,
      @QueryParam("sort") @DefaultValue("") String sort,
      @QueryParam("page") @DefaultValue("1") int page) {
    if (!text.isBlank()) {
      return search(caller(), text, page);
    }
    CaseListFilter filter = CaseListFilters.parse(status, type, stage, outcome);
    CaseOrder order = CaseOrder.of(sort);
    if (filter.isEmpty() && order == CaseOrder.ADDED) {
      ListService.CaseListView list = found(listService.browse(user(), Math.max(1, page)));
      return render(list.caller(), SearchResults.listing(list.cases()), "", filter, order);
    }
    Caller caller = caller();
    return render(
        caller,
        SearchResults.listing(listService.cases(caller.user(), filter, order, Math.max(1, page))),
        "",
        filter,
        order);
  }

  /** Searches by POST, because the text may be a name and URLs are stored by browsers and logs. */
  @POST
  @HasPreview
  @Heavy
  public Response find(
      @FormParam("text") @DefaultValue("") String text,
      @FormParam("page") @DefaultValue("1") int page) {
    return search(caller(), text, page);
  }

  private Response search(Caller caller, String text, int page) {
    String wanted = text.strip().substring(0, Math.min(MAX_TEXT_LENGTH, text.strip().length()));
    SearchResults results = listService.search(caller.user(), wanted, Math.max(1, page));
    return render(caller, results, wanted, CaseListFilter.NONE, CaseOrder.ADDED);
  }

  private Response render(
      Caller caller, SearchResults results, String wanted, CaseListFilter filter, CaseOrder order) {
    return PageResponses.show(
        "cases/cases.vm",
        Page.of(caller, MenuSection.CASES, "Cases"),
        CaseListPage.of(results, caller, wanted, filter, order, clock.instant()));
  }
}
