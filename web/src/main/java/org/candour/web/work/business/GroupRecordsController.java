package org.candour.web.work.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.work.business.GroupRecords;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Shows all the records of a body or role. */
@Path("p/{partnership}/groups/{body}")
@Controller
@RequestScoped
public class GroupRecordsController extends AbstractController {
  @Inject OpenBusinessService businessService;

  @GET
  public Response show(@PathParam("body") String group) {
    GroupRecords records =
        businessService.records(user(), group).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "business/records.vm",
        OpenBusinessPage.subpage(records.caller(), records.work().group().name() + ": all records"),
        GroupRecordsPage.of(records));
  }
}
