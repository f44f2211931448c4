package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.config.UploadContext;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.PolicyPage;
import org.candour.web.policy.PolicyReader;

/** Lists and shows the versions of a policy, and withdraws one that has not yet taken effect. */
@Path("p/{partnership}/policy/versions")
public class VersionsController extends AbstractPageController {
  private static final Control<String> REASON = Control.text("reason");

  @Inject VersionService versionService;
  @Inject DraftService draftService;
  @Inject PageClock clock;

  @GET
  public Response all() {
    Caller caller = caller();
    return PageResponses.show(
        "policy/drafts/versions.vm",
        PolicyUrls.page(caller, "Versions"),
        VersionsPage.of(
            caller,
            versionService.all(caller.user()),
            draftService.templates(caller.user()),
            new ComparablePolicyTexts(draftService, versionService, caller).choices(),
            LondonTime.dayOf(clock.instant())));
  }

  /** Shows any version in plain language, including one awaiting approval. */
  @GET
  @Path("{version: \\d{1,6}}")
  @RateLimited(RateLimit.POLICY)
  public Response show(
      @PathParam("version") int version,
      @QueryParam("section") @DefaultValue("") String section,
      @QueryParam("q") @DefaultValue("") String query) {
    Caller caller = caller();
    VersionView view = version(caller, version);
    String text = found(view.policy()).text();
    ParsedDraft read =
        ParsedDraft.of(text, UploadContext.to(caller.user().partnership(), view.from()));
    PolicyReader.View shown =
        new PolicyReader(
                caller,
                found(read.policy()),
                read.framework(),
                PolicyUrls.version(caller, version),
                "",
                () -> new PolicyReader.Header(view.status().label() + ".", List.of(), ""),
                () -> PolicyPage.WarningView.all(text, read.warnings()))
            .open(PolicyUrls.belowVersions(caller, "Version " + version), section, query)
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(shown.template(), shown.page(), shown.model());
  }

  private VersionView version(Caller caller, int version) {
    return found(versionService.find(caller.user(), version));
  }

  @GET
  @Path("{version: \\d{1,6}}/withdrawal")
  @RateLimited(RateLimit.POLICY)
  public Response withdrawal(@PathParam("version") int version) {
    return withdrawalFlow(caller(), version).show();
  }

  @POST
  @Path("{version: \\d{1,6}}/withdrawal")
  @RateLimited(RateLimit.POLICY)
  public Response withdraw(@PathParam("version") int version, FormData formData) {
    Caller caller = caller();
    PolicyVersionCommand command =
        new PolicyVersionCommand.WithdrawVersion(version, REASON.find(formData).orElse(""));
    return withdrawalFlow(caller, version)
        .submit(
            formData,
            options -> versionService.execute(user(), command, options),
            PolicyUrls.versions(caller),
            FlashMessage.VERSION_WITHDRAWN);
  }

  private FormFlow withdrawalFlow(Caller caller, int version) {
    return FormFlow.of(form -> withdrawalPage(caller, version)).controls(REASON);
  }

  private FormPage withdrawalPage(Caller caller, int version) {
    require(caller.canEditPolicy());
    VersionView view = version(caller, version);
    return new FormPage(
        "policy/drafts/withdrawal.vm",
        PolicyUrls.belowVersions(caller, "Withdraw version " + version),
        VersionWithdrawalPage.of(caller, view, versionService.survivingChanges(user(), view)));
  }

  /**
   * View model of the form that withdraws a version before it takes effect.
   *
   * @param kept the later versions that also have its changes
   */
  public record VersionWithdrawalPage(
      int version, String from, String action, String back, List<RetainedChangesView> kept) {

    static VersionWithdrawalPage of(Caller caller, VersionView view, List<InheritedChanges> kept) {
      return new VersionWithdrawalPage(
          view.version(),
          LondonTime.format(view.from()),
          PolicyUrls.version(caller, view.version()) + "/withdrawal",
          PolicyUrls.versions(caller),
          RetainedChangesView.all(kept));
    }
  }
}
