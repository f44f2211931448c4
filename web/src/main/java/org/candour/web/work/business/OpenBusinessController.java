package org.candour.web.work.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.work.business.OpenBusiness;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/** Shows the open work of every group. */
@Path("p/{partnership}/business")
@Controller
@RequestScoped
public class OpenBusinessController extends AbstractController {
  @Inject OpenBusinessService businessService;

  @GET
  public Response show() {
    OpenBusiness business = businessService.open(user()).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "business/open.vm",
        Page.of(business.caller(), MenuSection.BUSINESS, "Business"),
        OpenBusinessPage.of(business));
  }
}
