package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.repair.ExampleChanges;
import org.candour.config.review.DraftReviewService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.ChangeSummary;

/** Shows what a version awaiting approval changes, and records a second person's response. */
@Path("p/{partnership}/policy/proposals/{version: \\d{1,6}}")
public class ProposalController extends AbstractPageController {
  private static final Control<Boolean> APPROVES =
      Control.choice(
              "answer",
              List.of("approve", "return"),
              "Select whether to approve or return this version")
          .map("approve"::equals);
  private static final Control<String> REASON = Control.text("reason");

  @Inject DraftReviewService reviews;
  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

  @PathParam("version")
  int version;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show() {
    return flow(caller()).show();
  }

  @POST
  @RateLimited(RateLimit.POLICY)
  public Response answer(FormData data) {
    Caller caller = caller();
    return flow(caller)
        .submit(
            data,
            options -> versionService.execute(user(), command(data), options),
            view ->
                PageResponses.redirectTo(
                    PolicyUrls.versions(caller),
                    APPROVES.get(data) ? FlashMessage.PUBLISHED : FlashMessage.RETURNED));
  }

  private PolicyVersionCommand command(FormData data) {
    String checksum = data.text("text");
    return APPROVES.get(data)
        ? new PolicyVersionCommand.ApproveVersion(version, checksum)
        : new PolicyVersionCommand.ReturnVersion(version, checksum, REASON.find(data).orElse(""));
  }

  private FormFlow flow(Caller caller) {
    return FormFlow.of(form -> page(caller)).controls(APPROVES, REASON);
  }

  private FormPage page(Caller caller) {
    VersionView view = found(versionService.find(user(), version));
    require(view.proposed().isPresent());
    boolean noApprover = versionService.approvers(user(), view.writers()).isEmpty();
    return new FormPage(
        "policy/drafts/proposal.vm",
        PolicyUrls.belowVersions(caller, "Version " + version),
        ProposalPage.of(caller, view, noApprover, impact(view)));
  }

  private ProposalPage.Impact impact(VersionView view) {
    Optional<PolicyText> before =
        versionService.find(user(), view.basedOn()).flatMap(VersionView::policy);
    Optional<PolicyText> after = view.policy();
    boolean comparable = before.isPresent() && after.isPresent();
    ChangeSummary overview =
        reviews
            .compare(user(), view)
            .map(comparison -> ChangeSummary.of(comparison, dryRunService.preview(user(), view)))
            .orElse(ChangeSummary.none());
    return ProposalPage.Impact.of(
        comparable && overview.lines().isEmpty()
            ? versionService.between(before.get(), after.get())
            : List.of(),
        comparable
            ? ExampleChanges.between(before.get().examples(), after.get().examples())
            : ExampleChanges.between("", ""),
        versionService.inheritedChanges(user(), view),
        versionService.revertingVersions(user(), view),
        overview);
  }
}
