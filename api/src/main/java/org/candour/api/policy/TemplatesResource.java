package org.candour.api.policy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.policy.TemplateView;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for listing the bundled policy templates and comparing a partnership's policy with
 * them.
 */
@Path("partnerships/{partnership}/templates")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class TemplatesResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** Lists the templates, starting with the one the policy was created from. */
  @GET
  public Templates all() {
    Caller caller = callers.caller(partnership);
    return new Templates(
        casework.templates().all(caller.who()).stream().map(Template::of).toList());
  }

  /** Compares a version, by default the one in force, with a template. */
  @GET
  @Path("{template}/comparison")
  @Paced(Pace.POLICY)
  public TemplateCompared compare(
      @PathParam("template") String template, @QueryParam("version") @Nullable String version) {
    Caller caller = callers.caller(partnership);
    TemplateView older =
        casework.templates().one(caller.who(), template).orElseThrow(Stopped::notFound);
    int number = version == null ? caller.framework().version() : Params.version(version);
    VersionView newer =
        casework
            .versions()
            .one(caller.who(), number)
            .filter(its -> its.policy().isPresent())
            .orElseThrow(Stopped::notFound);
    return new TemplateCompared(
        older.id(),
        newer.version(),
        casework.versions().between(older.policy(), newer.policy().orElseThrow()));
  }

  public record Templates(List<Template> templates) implements JsonBody {}

  /**
   * A bundled template.
   *
   * @param says who it is intended for
   * @param begun whether the partnership's policy was created from it
   */
  public record Template(String template, String name, String says, boolean begun) {
    static Template of(TemplateView view) {
      return new Template(view.id(), view.name(), view.says(), view.begun());
    }
  }

  /** The sentences in which a version differs from a template. */
  public record TemplateCompared(String template, int version, List<ChangedSentence> changes)
      implements JsonBody {}
}
