package org.candour.web.reviews.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.application.Casework;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.reviews.actions.ActionService;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.http.MaxBodySize;
import org.candour.web.assurance.learning.EarlierPanel;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CommandFormHandler;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows a case's recommendations with their actions, and lets the business unit add more. */
@Path("p/{partnership}/cases/{reference}/actions")
@Controller
@RequestScoped
public class ActionPlanController extends AbstractController {
  @Inject ActionService actionService;
  @Inject LearningService learningService;
  @Inject CaseService caseService;
  @Inject AccessService accessService;
  @Inject Casework casework;

  @GET
  public Response plan(@QueryParam("done") @Nullable String done) {
    CaseView view = openCase();
    return PageResponses.show(
        "actions/plan.vm",
        CaseHeader.subpage(view, "Recommendations and actions")
            .withBanner(FlashMessage.textFor(done)),
        ActionPlanPage.of(
            view,
            actionService.ofCase(view.caller().user(), reference),
            view.assessment().plan().recommendations().isEmpty()
                ? Map.of()
                : learningService
                    .view(view.caller().user(), reference)
                    .map(EarlierPanel::ofRecommendations)
                    .orElse(Map.of()),
            LondonTime.dayOf(now())));
  }

  /** Shows the form, preselecting an existing recommendation if the query names one. */
  @GET
  @Path("add")
  public Response form(@QueryParam("recommendation") @Nullable String recommendation) {
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    if (recommendation != null) {
      begun.putSingle(AddActionsForm.RECOMMENDATION, recommendation);
    }
    return show(200, openAsBusinessUnit(), new FormData(begun), List.of());
  }

  @POST
  @Path("add")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response add(FormData formData) {
    CaseView view = openAsBusinessUnit();
    AddActionsForm addActionsForm = new AddActionsForm(formData);
    List<FieldError> errors = addActionsForm.errors();
    if (!errors.isEmpty()) {
      return show(422, view, formData, errors);
    }
    return OutcomePage.of(
        caseService.execute(
            view.caller().user(),
            reference,
            addActionsForm.command(),
            CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), view.reference()) + "/actions",
                FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                openAsBusinessUnit(),
                formData,
                reasons.stream().map(addActionsForm::errors).toList()));
  }

  @GET
  @Path("recommendations/{number}")
  public Response respondForm(@PathParam("number") String number) {
    return responseHandler(number).show();
  }

  @POST
  @Path("recommendations/{number}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response respond(@PathParam("number") String number, FormData sent) {
    return responseHandler(number).submit(sent);
  }

  private CommandFormHandler responseHandler(String number) {
    CaseView view = openAsBusinessUnit();
    ActionPlan plan = view.assessment().plan();
    String url = CaseHeader.url(view.caller(), view.reference()) + "/actions";
    return plan.recommendation("recommendation-" + number)
        .map(
            found ->
                new CommandFormHandler(
                    casework,
                    view,
                    PlanForms.response(plan, found),
                    url + Urls.of("recommendations", number),
                    url))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "actions/add.vm",
        CaseHeader.subpage(view, "Add recommendations and actions").failing(!errors.isEmpty()),
        AddActionsPage.of(
            view,
            accessService.contacts(view.caller().user(), view.reference()),
            formData,
            errors));
  }

  /**
   * Loads the case for the business unit. Responds with 404 to other users, and if the case has no
   * review.
   */
  private CaseView openAsBusinessUnit() {
    CaseView view = openCase();
    if (!view.caller().inBusinessUnit() || view.assessment().reviews().isEmpty()) {
      throw new NotFoundException();
    }
    return view;
  }
}
