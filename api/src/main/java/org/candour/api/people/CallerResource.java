package org.candour.api.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Set;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.request.Caller;

/**
 * REST endpoint for the caller's roles in a partnership.
 *
 * <p>Its class-level path equals that of the meetings resource. JAX-RS selects the longest matching
 * class path, so a shorter one would never be reached.
 */
@Path("partnerships/{partnership}")
public class CallerResource extends AbstractResource {

  /** Returns the caller's capacities and the framework version in force today. */
  @GET
  public CallerResponse get() {
    Caller caller = caller();
    return new CallerResponse(
        partnership,
        caller.name(),
        caller.capacities(),
        caller.agencies(),
        caller.canManageCases(),
        caller.framework().version());
  }

  /**
   * The caller's roles in a partnership.
   *
   * @param capacities the roles, as text
   * @param runs whether the caller has a post in the business unit
   * @param framework the version in force today
   */
  public record CallerResponse(
      String partnership,
      String name,
      List<String> capacities,
      Set<String> agencies,
      boolean runs,
      int framework)
      implements JsonResponse {}
}
