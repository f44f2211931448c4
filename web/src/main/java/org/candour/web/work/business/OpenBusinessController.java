package org.candour.web.work.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.work.business.OpenBusiness;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/** Shows the open work of every group. */
@Path("p/{partnership}/business")
public class OpenBusinessController extends AbstractPageController {
  @Inject OpenBusinessService businessService;

  @GET
  public Response show() {
    OpenBusiness business = found(businessService.open(user()));
    return PageResponses.show(
        "business/open.vm",
        Page.of(business.caller(), MenuSection.BUSINESS, "Business"),
        OpenBusinessPage.of(business));
  }
}
