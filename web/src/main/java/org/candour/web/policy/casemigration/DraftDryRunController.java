package org.candour.web.policy.casemigration;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.config.FrameworkReader;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/** Dry-runs a draft policy against the open cases before it takes effect. */
@Path("p/{partnership}/policy/draft/trial")
public class DraftDryRunController extends AbstractPageController {
  @Inject DryRunService dryRunService;
  @Inject DraftService draftService;

  /**
   * View model of a draft's dry run.
   *
   * @param draft the URL of the draft
   * @param changed whether the draft has changed since the dry run
   * @param valid whether it has no validation errors, so that it can be run
   */
  public record DraftDryRunPage(
      String title,
      String draft,
      boolean canEdit,
      boolean changed,
      boolean valid,
      DryRunPage trial) {}

  @GET
  public Response show() {
    Caller caller = caller();
    DraftView draft = draft(caller);
    Optional<DryRunView> tried = dryRunService.view(caller.user(), name(draft));
    String base = Urls.of("p", partnership);
    return PageResponses.show(
        "casemigration/draft.vm",
        Page.of(caller, MenuSection.POLICY, "Effect of the draft on live cases")
            .withBreadcrumbs(Link.to("Draft", draftUrl())),
        new DraftDryRunPage(
            draft.draft().title(),
            draftUrl(),
            caller.canEditPolicy(),
            tried.filter(view -> !view.textHash().equals(text(draft).sha256())).isPresent(),
            new FrameworkReader().read(draft.policy().text()).framework().isPresent(),
            tried.map(view -> DryRunPage.of(view, base)).orElseGet(DryRunPage::none)));
  }

  @POST
  @RateLimited(RateLimit.TRIAL)
  public Response act(FormData sent) {
    Caller caller = caller();
    DraftView draft = draft(caller);
    if (sent.is("do", "stop-trying")) {
      dryRunService.stop(caller.user(), name(draft));
    } else {
      require(dryRunService.begin(caller.user(), name(draft), text(draft)).isPresent());
    }
    return PageResponses.redirectTo(draftUrl() + "/trial");
  }

  private String draftUrl() {
    return Urls.of("p", partnership, "policy", "draft");
  }

  /**
   * Loads the draft. If there is none, redirects to the draft page, which explains how to start
   * one.
   */
  private DraftView draft(Caller caller) {
    require(caller.canReadDrafts());
    return draftService
        .open(caller.user())
        .orElseThrow(() -> PageResponses.redirection(draftUrl()));
  }

  private static String name(DraftView draft) {
    return DryRunService.draft(draft.draft().id());
  }

  private static ByteString text(DraftView draft) {
    return ByteString.utf8(draft.policy().text());
  }
}
