package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.returns.CaseContactService;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.people.organisations.OrganisationsController;
import org.jspecify.annotations.Nullable;

/** Shows a case's Actions and learning tab, and lets the business unit add to its action plan. */
@Path("p/{partnership}/cases/{reference}/actions")
public class ActionPlanController extends AbstractPageController {

  @Inject ActionService actionService;
  @Inject LearningService learningService;
  @Inject AccessService accessService;
  @Inject OrganisationService organisationService;
  @Inject CaseContactService contactService;
  @Inject EmailAvailability email;

  @GET
  public Response plan() {
    CaseView view = openCase();
    return PageResponses.show(
        "actions/plan.vm",
        CaseHeader.subpage(view, "Actions and learning"),
        ActionPlanPage.of(
            view,
            actionService.ofCase(view.caller().user(), reference),
            actionService.importedPlan(user(), reference),
            learningService.view(user(), reference),
            LondonTime.dayOf(now())));
  }

  /**
   * Shows the form, starting from the recommendation or the audit's promise that the query names.
   */
  @GET
  @Path("add")
  public Response form(
      @QueryParam("recommendation") @Nullable String recommendation,
      @QueryParam("organisation") @DefaultValue("") String organisation,
      @QueryParam("standard") @DefaultValue("") String standard) {
    CaseView view = openToManage();
    FormData initial =
        recommendation == null
            ? AddActionsForm.promised(view, organisation, standard)
            : FormData.empty().with(AddActionsForm.RECOMMENDATION.name(), recommendation);
    return addFlow(view, initial).show(initial);
  }

  @POST
  @Path("add")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response add(FormData data) {
    CaseView view = openToManage();
    NewOwnerFields newOwner = new NewOwnerFields(data);
    if (newOwner.isUsed()) {
      return addOwner(view, newOwner);
    }
    return addFlow(view, data)
        .reloading(() -> addFlow(openToManage(), data))
        .submit(
            data,
            onCase(() -> AddActionsForm.started(AddActionsForm.command(data), data)),
            ActionPlanPage.url(view),
            FlashMessage.RECORDED);
  }

  @GET
  @Path("recommendations/{number}")
  public Response respondForm(@PathParam("number") String number) {
    return responseForm(number).flow().show();
  }

  @POST
  @Path("recommendations/{number}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response respond(@PathParam("number") String number, FormData data) {
    ResponseForm form = responseForm(number);
    return form.flow()
        .submit(
            data,
            onCase(() -> form.command(data)),
            ActionPlanPage.url(form.view()),
            FlashMessage.RECORDED);
  }

  /** Adds an organisation or contact, and shows the form again with its actions still unsaved. */
  private Response addOwner(CaseView view, NewOwnerFields fields) {
    FormFlow flow =
        unchecked(view, fields.form(), "", List.of())
            .check(sent -> fields.validate())
            .refusals(fields::atControls);
    return flow.ifValid(
        fields.form(),
        () -> {
          OrganisationCommand command = fields.command(!email.hasServer());
          if (command instanceof OrganisationCommand.AddContact add) {
            return flow.submit(
                fields.form(),
                options -> contactService.add(user(), reference, add, false, options),
                contact -> ownerAdded(fields, add.organisation(), contact));
          }
          return flow.submit(
              fields.form(),
              options -> organisationService.execute(user(), command, options),
              saved -> ownerAdded(fields, saved.organisation(), saved.contact()));
        });
  }

  private Response ownerAdded(
      NewOwnerFields fields, String organisation, Optional<EnrolledContact> contact) {
    FormData data = AddActionsForm.withOwner(fields.cleared(), organisation);
    String banner =
        "Owner added. "
            + contact.map(added -> OrganisationsController.describe(added) + " ").orElse("")
            + "Now check and save the actions.";
    List<InvitationLinkPage> links =
        contact.flatMap(EnrolledContact::link).stream()
            .map(link -> InvitationLinkPage.of(link, request))
            .toList();
    return FormFlow.keepingDraft(unchecked(openToManage(), data, banner, links).show(data));
  }

  private FormFlow unchecked(
      CaseView view, FormData data, String banner, List<InvitationLinkPage> links) {
    return FormFlow.of(
        form ->
            AddActionsForm.page(
                view, accessService.contacts(user(), reference), data, banner, links));
  }

  private FormFlow addFlow(CaseView view, FormData data) {
    return AddActionsForm.flow(view, () -> accessService.contacts(user(), view.reference()), data);
  }

  private ResponseForm responseForm(String number) {
    CaseView view = openToManage();
    ActionPlan plan = view.assessment().plan();
    return new ResponseForm(view, found(plan.recommendation("recommendation-" + number)));
  }

  private CaseView openToManage() {
    CaseView view = openCase();
    require(ActionView.canManagePlan(view));
    return view;
  }
}
