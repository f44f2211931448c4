package org.candour.web.policy.casemigration;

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
import java.util.Set;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.CaseMigrationService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * Dry-runs a published version against the open cases and migrates cases to it. The business unit
 * can do both, the version's approver can only dry-run and the scrutineer can only read. Other
 * users get 404.
 */
@Path("p/{partnership}/policy/versions/{version: [1-9]\\d{0,8}}/cases")
public class CaseMigrationController extends AbstractPageController {
  /** The actions that the version's approver may also take. */
  private static final Set<String> DRY_RUN_ACTIONS = Set.of("try", "stop-trying");

  private static final Control<List<String>> CASES =
      Control.checkboxes("cases")
          .required("Select the cases to move to this version.")
          .onlyIf(data -> !data.is("do", "move-all"));

  @Inject DryRunService dryRunService;
  @Inject CaseMigrationService caseMigrationService;
  @Inject VersionService versionService;

  @PathParam("version")
  int version;

  @GET
  public Response show(@QueryParam("page") @DefaultValue("1") int page) {
    return flow(caller(), Math.max(1, page)).show();
  }

  @POST
  @RateLimited(RateLimit.TRIAL)
  public Response act(FormData formData) {
    Caller caller = caller();
    VersionView view = version(caller);
    boolean dryRun = DRY_RUN_ACTIONS.contains(formData.text("do"));
    require(dryRun ? view.canStartDryRun(caller) : caller.canEditPolicy());
    String run = DryRunService.version(version);
    switch (formData.text("do")) {
      case "try" -> require(dryRunService.begin(caller.user(), run, text(view)).isPresent());
      case "stop-trying" -> dryRunService.stop(caller.user(), run);
      case "stop-moving" -> caseMigrationService.stop(caller.user(), version);
      default -> {
        return migrate(caller, formData);
      }
    }
    return redirectToSelf(caller);
  }

  private Response migrate(Caller caller, FormData data) {
    CaseMigrationCommand.MigrateCases command =
        new CaseMigrationCommand.MigrateCases(version, CASES.find(data).orElse(List.of()));
    return flow(caller, 1)
        .submit(
            data,
            options -> caseMigrationService.begin(user(), command, options),
            begun -> redirectToSelf(caller));
  }

  private Response redirectToSelf(Caller caller) {
    return PageResponses.redirectTo(url(caller));
  }

  private String url(Caller caller) {
    return Urls.inPartnership(caller, "policy", "versions", Integer.toString(version), "cases");
  }

  /** Loads a version that has a text, either published or sent for approval. */
  private VersionView version(Caller caller) {
    return found(
        versionService
            .find(caller.user(), version)
            .filter(versionView -> versionView.policy().isPresent()));
  }

  private static ByteString text(VersionView view) {
    return view.storedText().orElseThrow();
  }

  private FormFlow flow(Caller caller, int pageNumber) {
    return FormFlow.of(form -> page(caller, pageNumber)).controls(CASES).refusalsAt(CASES.name());
  }

  private FormPage page(Caller caller, int pageNumber) {
    VersionView view = version(caller);
    require(view.canSeeDryRun(caller));
    CaseMigrationPage.PageContext context =
        new CaseMigrationPage.PageContext(
            version,
            Urls.inPartnership(caller),
            view.canMigrateCases(caller),
            view.canStartDryRun(caller),
            whyUnavailable(view, caller),
            pageNumber);
    Optional<DryRunView> dryRun =
        dryRunService
            .view(user(), DryRunService.version(version))
            .filter(run -> run.textHash().equals(text(view).sha256()));
    return new FormPage(
        "casemigration/moves.vm",
        Page.of(caller, MenuSection.POLICY, "Version " + version + " and live cases")
            .withBreadcrumbs(Link.to("Policy", Urls.inPartnership(caller, "policy"))),
        CaseMigrationPage.of(context, dryRun, caseMigrationService.view(user(), version)));
  }

  /** Explains why no case can be migrated to the version today; empty if cases can be. */
  private static String whyUnavailable(VersionView view, Caller caller) {
    String version = "Version " + view.version();
    return switch (view.status()) {
      case IN_FORCE -> "";
      case WAITS ->
          "Cases can be moved to this version once it is approved and in force. The"
              + " proposed date is "
              + LondonTime.format(view.from())
              + ".";
      case SCHEDULED ->
          "Cases can be moved to this version from "
              + LondonTime.format(view.from())
              + ", when it takes effect.";
      case REPLACED ->
          version
              + " is no longer in force. Cases can be moved to version "
              + caller.framework().version()
              + ".";
      case RETURNED, WITHDRAWN ->
          version + " will not take effect, so cases cannot be moved to it.";
    };
  }
}
