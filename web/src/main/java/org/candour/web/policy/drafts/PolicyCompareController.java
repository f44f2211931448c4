package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.VersionService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Compares two policy texts, each of which is a version, the draft or a template. */
@Path("p/{partnership}/policy/versions/compare")
public class PolicyCompareController extends AbstractPageController {
  @Inject VersionService versionService;
  @Inject DraftService draftService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response compare(
      @QueryParam("from") @DefaultValue("") String from,
      @QueryParam("to") @DefaultValue(ComparablePolicyTexts.DRAFT) String to) {
    Caller caller = caller();
    ComparablePolicyTexts texts = new ComparablePolicyTexts(draftService, versionService, caller);
    ComparablePolicyTexts.Text older = found(texts.of(from));
    ComparablePolicyTexts.Text newer = found(texts.of(to));
    return PageResponses.show(
        "policy/drafts/compare.vm",
        PolicyUrls.belowVersions(caller, "Compare versions"),
        VersionsComparedPage.of(
            caller,
            older,
            newer,
            versionService.between(older.policy(), newer.policy()),
            texts.choices()));
  }
}
