package org.candour.web.policy.builder;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.policy.builder.OverviewPageFactory.OverviewPage;
import org.candour.web.policy.parts.DraftLoader;
import org.candour.web.policy.parts.OpenDraft;

/** Shows a table of the draft's deadlines, panels, forms, escalation routes or sources. */
@Path("p/{partnership}/policy/draft/overview/{table}")
public class OverviewController extends AbstractPageController {
  @Inject DraftLoader drafts;

  @GET
  public Response show(
      @PathParam("table") String code,
      @QueryParam("at") @DefaultValue("") String at,
      @QueryParam("saved") @DefaultValue("") String saved) {
    OpenDraft draft = drafts.open(caller());
    OverviewTable table = found(OverviewTable.withCode(code));
    Optional<Framework> framework = draft.read().lenientFramework();
    if (framework.isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    OverviewPage page =
        new OverviewPageFactory(
                draft, framework.get(), EditorHeader.reviewAt(framework.get(), at), table)
            .page(saved);
    return PageResponses.show(
        "policy/builder/overview.vm",
        draft.page(
            table.label() + ": " + page.header().title(),
            Link.to("Change your policy", draft.chaptersUrl())),
        page);
  }
}
