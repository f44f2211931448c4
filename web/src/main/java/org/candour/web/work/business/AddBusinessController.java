package org.candour.web.work.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Asks what kind of business to add, and leads to its form. */
@Path("p/{partnership}/add-business")
public class AddBusinessController extends AbstractPageController {
  @Inject OpenBusinessService businessService;

  @GET
  public Response show() {
    return flow(caller(), businessService.startable(user())).show();
  }

  @POST
  public Response choose(FormData data) {
    return choose(caller(), businessService.startable(user()), data);
  }

  static Response choose(Caller caller, List<OpenBusinessService.Startable> groups, FormData data) {
    Control<ReviewType> type =
        Control.choice(
            "type",
            groups.stream().flatMap(group -> group.types().stream()).toList(),
            ReviewType::id,
            "Select what you want to add");
    return flow(caller, groups)
        .controls(type)
        .ifValid(
            data,
            () ->
                PageResponses.redirectTo(OpenBusinessPage.base(caller) + formPath(type.get(data))));
  }

  private static FormFlow flow(Caller caller, List<OpenBusinessService.Startable> groups) {
    return FormFlow.of(
        "business/add.vm",
        OpenBusinessPage.subpage(caller, "Add business"),
        form -> BusinessChoices.of(OpenBusinessPage.base(caller), groups));
  }

  /** A report is already drafted for each period, so it starts with choosing one. */
  private static String formPath(ReviewType type) {
    if (PeriodReportTemplate.of(type).isPresent()) {
      return "/reports";
    }
    return type.isMatter() ? Urls.of("business", type.id(), "open") : Urls.of("refer", type.id());
  }
}
