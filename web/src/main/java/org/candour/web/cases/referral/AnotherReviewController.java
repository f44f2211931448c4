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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Refers an existing case for another review. Facts that are already known are not asked again. */
@Path("p/{partnership}/cases/{reference}/reviews/open")
@Controller
@RequestScoped
public class AnotherReviewController extends AbstractController {
  @Inject CaseService caseService;
  @Inject PageClock clock;

  @GET
  public Response types() {
    CaseView view = openCase();
    Caller caller = view.caller();
    ReviewTypeChoicePage page =
        new ReviewTypeChoicePage(
            CaseHeader.name(view),
            CaseHeader.url(caller, reference),
            ReviewTypeOption.of(
                caller,
                url(caller),
                view.assessment().reviews().stream()
                    .map(r -> r.type().id())
                    .collect(Collectors.toSet())));
    return PageResponses.show(
        "cases/referral/types.vm", CaseHeader.subpage(view, "Open another review"), page);
  }

  @GET
  @Path("{type}")
  public Response form(@PathParam("type") String type) {
    CaseView view = openCase();
    return flow(view, form(view, type, FormData.empty())).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  @Path("{type}")
  public Response send(@PathParam("type") String type, FormData formData) {
    CaseView view = openCase();
    var form = form(view, type, formData);
    FormFlow flow = flow(view, form);
    if (!form.concurrentEdits().isEmpty()) {
      List<FieldError> errors = new ArrayList<>(form.errors());
      errors.addAll(CommandOptionFields.validate(formData));
      return flow.conflict(formData, errors);
    }
    Instant sentAt = clock.instant();
    String scope = reference + " " + type;
    return flow.submit(
        formData,
        options ->
            caseService.execute(
                user(),
                reference,
                form.openReviewCommand(),
                ReferralDeduplicator.withContentKey(options, formData, scope, sentAt)),
        updated ->
            ReferralForm.confirmation(
                updated,
                ReferralDeduplicator.flashMessage(updated, type, sentAt, FlashMessage.OPENED)));
  }

  private FormFlow flow(CaseView view, ReferralForm form) {
    return form.flow(
        CaseHeader.subpage(view, "Open: " + form.type().name()),
        url(view.caller()),
        () ->
            new ReferralCheckPage.Warnings(
                List.of(),
                caseService.nationalDeadline(
                    user(),
                    reference,
                    form.openReviewCommand(),
                    CommandOptionFields.options(form.formData()))));
  }

  private ReferralForm form(CaseView view, String type, FormData formData) {
    ReviewType wanted = view.caller().framework().reviews().get(type);
    if (wanted == null || wanted.isMatter()) {
      throw new NotFoundException();
    }
    return new ReferralForm(wanted, view.caller(), formData, Optional.of(view));
  }

  private String url(Caller caller) {
    return CaseHeader.url(caller, reference) + Urls.of("reviews", "open");
  }
}
