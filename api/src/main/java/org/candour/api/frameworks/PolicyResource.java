package org.candour.api.frameworks;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.edge.ApiCallers;
import org.candour.config.plain.Markdown;
import org.candour.config.plain.PlainPolicy;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/** REST endpoint for a published version in plain English, as JSON or Markdown. */
@Path("partnerships/{partnership}/frameworks")
@RequestScoped
public class PolicyResource {
  private static final String MARKDOWN = "text/markdown;charset=UTF-8";

  @Inject ApiCallers callers;
  @Inject PublishedVersions published;

  /** Returns each statement with its rule, as JSON. */
  @GET
  @Path("{version}/policy")
  @Paced(Pace.POLICY)
  @Produces(MediaType.APPLICATION_JSON)
  public PolicyBody data(
      @PathParam("partnership") String partnership, @PathParam("version") String version) {
    return PolicyBody.of(plain(partnership, version));
  }

  /** Returns the policy as Markdown. JSON is the default if the client states no preference. */
  @GET
  @Path("{version}/policy")
  @Paced(Pace.POLICY)
  @Produces(MARKDOWN + ";qs=0.5")
  public String text(
      @PathParam("partnership") String partnership, @PathParam("version") String version) {
    return Markdown.of(plain(partnership, version));
  }

  private PlainPolicy plain(String partnership, String version) {
    return PlainPolicy.of(published.one(callers.caller(partnership), version));
  }
}
