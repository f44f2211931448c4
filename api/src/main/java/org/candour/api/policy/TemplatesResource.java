package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.TemplateView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for listing the bundled policy templates and comparing a partnership's policy with
 * them.
 */
@Path("partnerships/{partnership}/templates")
public class TemplatesResource extends AbstractResource {
  @Inject DraftService draftService;
  @Inject VersionService versionService;

  /** Lists the templates, starting with the one the policy was created from. */
  @GET
  public Templates list() {
    Caller caller = caller();
    return new Templates(draftService.templates(caller.user()).stream().map(Template::of).toList());
  }

  /** Compares a version, by default the one in force, with a template. */
  @GET
  @Path("{template}/comparison")
  @RateLimited(RateLimit.POLICY)
  public TemplateCompared compare(
      @PathParam("template") String template, @QueryParam("version") @Nullable String version) {
    Caller caller = caller();
    TemplateView older = found(draftService.template(caller.user(), template));
    int number = version == null ? caller.framework().version() : QueryParams.version(version);
    VersionView newer =
        found(
            versionService
                .find(caller.user(), number)
                .filter(versionView -> versionView.policy().isPresent()));
    return new TemplateCompared(
        older.id(),
        newer.version(),
        versionService.between(older.policy(), newer.policy().orElseThrow()));
  }

  public record Templates(List<Template> templates) implements JsonResponse {}

  /**
   * A bundled template.
   *
   * @param says who it is intended for
   * @param begun whether the partnership's policy was created from it
   */
  public record Template(String template, String name, String says, boolean begun) {
    static Template of(TemplateView view) {
      return new Template(view.id(), view.name(), view.message(), view.begun());
    }
  }

  /** The sentences in which a version differs from a template. */
  public record TemplateCompared(String template, int version, List<ChangedSentence> changes)
      implements JsonResponse {}
}
