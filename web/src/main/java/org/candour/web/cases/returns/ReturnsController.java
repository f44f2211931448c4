package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormFlow;

/** The Returns tab of a case, for the users who read a review in full. */
@Path("p/{partnership}/cases/{reference}/returns")
public class ReturnsController extends AbstractPageController {
  @Inject ReturnsTab tab;

  @GET
  public Response show() {
    CaseReturns returns = tab.open(user(), reference);
    CaseView view = returns.view();
    return view.isLimited() || !view.toDeclare().isEmpty()
        ? PageResponses.redirectTo(CaseHeader.url(view))
        : FormFlow.of(form -> tab.page(returns, Optional.empty(), Optional.empty(), 1)).show();
  }

  /** Opens one return. An agency that sees no other is sent to the page of its own. */
  @GET
  @Path("{review}/{step}/{agency}")
  public Response read(@QueryParam("page") @DefaultValue("1") int page) {
    CaseReturns returns = tab.open(user(), reference);
    CaseView view = returns.view();
    if (!view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(view));
    }
    AgencyReturn found = found(returns.find(review, step, agency));
    if (!view.reads(review)) {
      require(view.caller().agencies().contains(agency));
      return PageResponses.redirectTo(ReturnUrls.form(view, found));
    }
    return FormFlow.of(form -> tab.page(returns, Optional.empty(), Optional.of(found), page))
        .show();
  }
}
