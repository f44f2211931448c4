package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyMarkdownRenderer;
import org.candour.config.prose.PolicySearch;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for a published version in plain English, as JSON or Markdown. */
@Path("partnerships/{partnership}/frameworks")
public class PolicyResource extends AbstractResource {
  private static final String MARKDOWN = "text/markdown;charset=UTF-8";

  @Inject PublishedFrameworkLoader published;
  @Inject ClosureService closureService;

  /** Returns each statement with its rule, as JSON. */
  @GET
  @Path("{version}/policy")
  @RateLimited(RateLimit.POLICY)
  public PolicyResponse asJson(@PathParam("version") String version) {
    return PolicyResponse.of(plain(version));
  }

  /** Returns the policy as Markdown. JSON is the default if the client states no preference. */
  @GET
  @Path("{version}/policy")
  @RateLimited(RateLimit.POLICY)
  @Produces(MARKDOWN + ";qs=0.5")
  public String asMarkdown(@PathParam("version") String version) {
    return PolicyMarkdownRenderer.of(plain(version));
  }

  /** Returns the sections that contain every word of the query. */
  @GET
  @Path("{version}/policy/search")
  @RateLimited(RateLimit.POLICY)
  public PolicySearchResponse search(
      @PathParam("version") String version, @QueryParam("q") @DefaultValue("") String query) {
    return new PolicySearchResponse(new PolicySearch(plain(version), query).results());
  }

  /** Returns each review type's steps as its diagram shows them, with sample due dates. */
  @GET
  @Path("{version}/pathways")
  @RateLimited(RateLimit.POLICY)
  public PathwaysResponse pathways(@PathParam("version") String version) {
    Caller caller = caller();
    ClosureView calendar = found(closureService.view(caller.user()));
    return PathwaysResponse.of(
        published.load(caller, version), calendar.today(), calendar.calendar());
  }

  private PlainPolicy plain(String version) {
    return PlainPolicy.of(published.load(caller(), version));
  }

  /** The sections of a policy that match a search, the best first. */
  public record PolicySearchResponse(List<PolicySearch.Result> matches) implements JsonResponse {}
}
