package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.access.AccessService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.reviews.reports.ReportView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.form.FormData;

/** Opens the form for new actions, filled in with the recommendations in a review's report. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/actions")
public class ReportActionsController extends AbstractPageController {

  @Inject ReportService reportService;
  @Inject AccessService accessService;

  @GET
  public Response form() {
    ReportView report = found(reportService.view(user(), reference, review));
    require(ActionView.canManagePlan(report.caseView()));
    List<String> recommendations = report.recommendationsWithoutActions();
    FormData initial = FormData.empty().with("from", review);
    for (int index = 0; index < recommendations.size(); index++) {
      initial = initial.with("what-" + (index + 1), recommendations.get(index));
    }
    return AddActionsForm.flow(
            report.caseView(), () -> accessService.contacts(user(), reference), initial)
        .show(initial);
  }
}
