package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.review.DraftComparison;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.policy.ChangeSummary;
import org.jspecify.annotations.Nullable;

/** Shows what a version awaiting approval changes, and records a second person's response. */
@Path("p/{partnership}/policy/proposals/{version: \\d{1,6}}")
@Controller
@RequestScoped
public class ProposalController extends AbstractController {
  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

  @PathParam("version")
  int version;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show(@QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    return show(200, caller, FlashMessage.textFor(done), FormData.empty(), List.of());
  }

  @POST
  @RateLimited(RateLimit.POLICY)
  public Response answer(FormData formData) {
    Caller caller = caller();
    boolean approves = formData.is("answer", "approve");
    if (!approves && !formData.is("answer", "return")) {
      return show(
          422,
          caller,
          "",
          formData,
          List.of(FieldError.input("answer", "Select whether to approve or return this version")));
    }
    PolicyVersionCommand command =
        approves
            ? new PolicyVersionCommand.ApproveVersion(version, formData.text("text"))
            : new PolicyVersionCommand.ReturnVersion(
                version, formData.text("text"), formData.text("reason"));
    return OutcomePage.of(
        versionService.execute(caller.user(), command, CommandOptionFields.options(formData)),
        after ->
            PageResponses.redirectTo(
                PolicyUrls.versions(caller),
                approves ? FlashMessage.PUBLISHED : FlashMessage.RETURNED),
        (status, reasons) ->
            show(
                status,
                caller,
                "",
                formData,
                reasons.stream()
                    .map(r -> FieldError.of(r, r.field().filter("reason"::equals).orElse("")))
                    .toList()));
  }

  private Response show(
      int status, Caller caller, String done, FormData formData, List<FieldError> errors) {
    VersionView view =
        versionService
            .find(caller.user(), version)
            .filter(versionView -> versionView.proposed().isPresent())
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "policy/drafts/proposal.vm",
        PolicyUrls.belowVersions(caller, "Version " + version)
            .failing(!errors.isEmpty())
            .withBanner(done),
        ProposalPage.of(
            caller,
            view,
            versionService.approvers(caller.user(), view.writers()).isEmpty(),
            impact(caller, view),
            formData,
            errors));
  }

  private ProposalPage.Impact impact(Caller caller, VersionView view) {
    VersionService versions = versionService;
    Optional<PolicyText> before =
        versions.find(caller.user(), view.basedOn()).flatMap(VersionView::policy);
    return new ProposalPage.Impact(
        before.flatMap(was -> view.policy().map(is -> versions.between(was, is))).orElse(List.of()),
        before
            .flatMap(was -> view.policy().map(is -> versions.examplesChanged(was, is)))
            .orElse(List.of()),
        versions.inheritedChanges(caller.user(), view),
        versions.revertingVersions(caller.user(), view),
        before
            .flatMap(was -> view.policy().flatMap(is -> DraftComparison.of(was.text(), is.text())))
            .map(
                comparison ->
                    ChangeSummary.of(comparison, dryRunService.preview(caller.user(), view)))
            .orElse(ChangeSummary.none()));
  }
}
