package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.policy.PolicyReader;

/** Shows the draft in plain language, on the same pages as a published version. */
@Path("p/{partnership}/policy/draft/read")
public class DraftReadingController extends AbstractPageController {
  @Inject DraftLoader drafts;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show(
      @QueryParam("section") @DefaultValue("") String section,
      @QueryParam("q") @DefaultValue("") String query) {
    OpenDraft draft = drafts.open(caller());
    if (draft.read().policy().isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    PolicyReader.View view =
        PolicyReader.ofDraft(caller(), draft.read(), draft.readingUrl(), draft.url() + "/part")
            .open(draft.page("Read the draft"), section, query)
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(view.template(), view.page(), view.model());
  }
}
