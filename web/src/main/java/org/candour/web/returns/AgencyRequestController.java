package org.candour.web.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.CaseView;
import org.candour.application.command.CaseCommand;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Requests returns from agencies, and reminds those that have not answered. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/agencies")
@Controller
@RequestScoped
public class AgencyRequestController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @GET
  public Response form(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), FormData.empty(), List.of(), done);
  }

  /** Asks or reminds the agencies, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    FormData formData = new FormData(form);
    AgencyRequestForm filled = new AgencyRequestForm(review, formData.text("step"), formData);
    boolean reminds = formData.is("do", "remind");
    List<FieldError> wrong = reminds ? List.of() : filled.validate();
    if (!wrong.isEmpty()) {
      return show(422, view, formData, wrong, null);
    }
    CaseCommand command =
        reminds ? filled.remind(outstandingAgencies(view, formData.text("step"))) : filled.ask();
    return OutcomePage.of(
        casework
            .cases()
            .execute(
                view.caller().who(), reference, command, CommandOptionFields.options(formData)),
        now ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), reference) + Urls.of("reviews", review, "agencies"),
                reminds ? FlashMessage.REMINDED : FlashMessage.AGENCIES),
        (status, reasons) ->
            show(
                status,
                open(security),
                formData,
                reasons.stream().map(AgencyRequestController::toFieldError).toList(),
                null));
  }

  private static FieldError toFieldError(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        Set.of(AgencyRequestForm.UNTIL, AgencyRequestForm.WHY, AgencyRequestForm.WORDS)
                .contains(field)
            ? field
            : AgencyRequestForm.AGENCIES);
  }

  private Set<String> outstandingAgencies(CaseView view, String step) {
    return steps(view, List.of()).stream()
        .filter(agencyStepView -> agencyStepView.step().equals(step))
        .flatMap(agencyStepView -> agencyStepView.rows().stream())
        .filter(AgencyStepView.Row::missing)
        .map(AgencyStepView.Row::agency)
        .collect(Collectors.toSet());
  }

  private List<AgencyStepView> steps(CaseView view, List<AgencyRepresentatives> contacts) {
    return AgencyStepView.of(
        view,
        requireReview(view),
        contacts,
        casework.returns().lastEmailed(view.caller().who(), reference),
        casework.now());
  }

  private ReviewStatus requireReview(CaseView view) {
    return view.assessment().review(review).orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, CaseView view, FormData formData, List<FieldError> wrong, @Nullable String done) {
    List<AgencyRepresentatives> contacts =
        casework.access().contacts(view.caller().who(), reference);
    return pages.show(
        status,
        "returns/ask.vm",
        CaseHeader.subpage(
                view, view.caller().runs() ? "Ask the agencies" : "What the agencies answered")
            .failing(!wrong.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        AgencyRequestPage.of(
            view, requireReview(view), steps(view, contacts), contacts, formData, wrong));
  }

  private CaseView open(SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    if (!view.reads(review)) {
      throw new NotFoundException();
    }
    return view;
  }
}
