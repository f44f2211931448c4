package org.candour.web.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** The Returns tab of a case, for the users who read a review in full. */
@Path("p/{partnership}/cases/{reference}/returns")
@Controller
@RequestScoped
public class ReturnsController extends AbstractController {
  @Inject ReturnsTab tab;

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    CaseView view = openCase();
    return view.isLimited() || !view.toDeclare().isEmpty()
        ? PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference()))
        : tab.show(view, Optional.empty(), FlashMessage.textFor(done));
  }
}
