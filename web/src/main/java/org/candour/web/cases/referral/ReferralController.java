package org.candour.web.cases.referral;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.links.CaseLinkControls;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Refers a new case: choose the review type, fill in the form that the framework defines, check it
 * and submit.
 */
@Path("p/{partnership}/refer")
@Controller
@RequestScoped
public class ReferralController extends AbstractController {
  @Inject CaseService caseService;
  @Inject ListService listService;
  @Inject PageClock clock;

  @GET
  public Response types() {
    Caller caller = caller();
    return PageResponses.show(
        "cases/referral/types.vm",
        Page.of(caller, MenuSection.REFER, "Refer a case"),
        new ReviewTypeChoicePage("", "", ReviewTypeOption.of(caller, url(caller))));
  }

  @GET
  @Path("{type}")
  public Response form(@PathParam("type") String type) {
    return flow(form(caller(), type, FormData.empty())).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  @Path("{type}")
  public Response send(@PathParam("type") String type, FormData formData) {
    Caller caller = caller();
    ReferralForm form = form(caller, type, formData);
    Instant sentAt = clock.instant();
    return flow(form)
        .submit(
            formData,
            options ->
                caseService.refer(
                    user(),
                    form.command(),
                    CaseLinkControls.inReferral(formData),
                    ReferralDeduplicator.withContentKey(options, formData, type, sentAt)),
            created ->
                ReferralForm.confirmation(
                    created,
                    ReferralDeduplicator.flashMessage(
                        created, type, sentAt, FlashMessage.REFERRED)));
  }

  private FormFlow flow(ReferralForm form) {
    Caller caller = form.caller();
    Page layout =
        form.type().isAssurance()
            ? Page.of(caller, MenuSection.BUSINESS, "Add: " + form.type().name())
                .withBreadcrumbs(Link.to("Business", Urls.of("p", partnership, "business")))
            : Page.of(caller, MenuSection.REFER, "Refer: " + form.type().name())
                .withBreadcrumbs(Link.to("Refer a case", url(caller)));

    return form.flow(layout, url(caller), () -> warnings(form))
        .check(CaseLinkControls::errorsInReferral)
        .check(data -> form.familyErrors(clock.instant()));
  }

  private ReferralCheckPage.Warnings warnings(ReferralForm form) {
    return new ReferralCheckPage.Warnings(
        earlierReferrals(form.caller(), form),
        caseService.nationalDeadline(
            user(), form.command(), CommandOptionFields.options(form.formData())));
  }

  /**
   * Finds earlier referrals that seem to concern the same person, among the cases that the caller
   * can access.
   */
  private List<ReferralCheckPage.EarlierReferral> earlierReferrals(
      Caller caller, ReferralForm form) {
    List<Map<String, Value>> relatives =
        form.family().map(ReferralFamilyForm::relatives).orElse(List.of());
    return listService
        .referredBefore(
            caller.user(),
            form.subjects().map(ReferralSubjectsForm::facts).orElseGet(form::allFacts),
            relatives)
        .stream()
        .map(
            row ->
                new ReferralCheckPage.EarlierReferral(
                    row.reference(),
                    CaseHeader.url(caller, row.reference()),
                    LondonTime.format(row.received().day()),
                    row.found().equals(Optional.of(ListRows.Found.byRelative())),
                    CaseLinkControls.reasons(caller)))
        .toList();
  }

  private static ReferralForm form(Caller caller, String type, FormData formData) {
    ReviewType wanted = caller.framework().reviews().get(type);
    if (wanted == null || wanted.isMatter()) {
      throw new NotFoundException();
    }
    return ReferralForm.of(wanted, caller, formData);
  }

  private static String url(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "refer");
  }
}
