package org.candour.api.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.Map;
import java.util.Set;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.WireCodes;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionService;
import org.jspecify.annotations.Nullable;

/** REST endpoint listing actions across all cases. */
@Path("partnerships/{partnership}/actions")
public class ActionsResource extends AbstractResource {
  private static final Map<String, ActionSearchCriteria.ProgressFilter> WHICH =
      WireCodes.all(ActionSearchCriteria.ProgressFilter.class);

  @Inject ActionService actionService;

  /** Returns a page of the actions visible to the caller, soonest due first. */
  @GET
  public ActionsResponse list(
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("which") @DefaultValue("open") String which,
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("imported") @DefaultValue("false") String imported,
      @QueryParam("page") @Nullable String page) {
    if (!WHICH.containsKey(which)) {
      throw InvalidRequestException.of(
          "which", "“which” must be one of " + String.join(", ", WHICH.keySet()) + ".");
    }
    if (!Set.of("true", "false").contains(imported)) {
      throw InvalidRequestException.of("imported", "“imported” must be true or false.");
    }
    ActionSearchCriteria criteria = new ActionSearchCriteria(agency, type, WHICH.get(which), text);
    int number = QueryParams.page(page);
    return Boolean.parseBoolean(imported)
        ? ActionsResponse.of(actionService.listWithImported(caller().user(), criteria, number))
        : ActionsResponse.of(actionService.list(caller().user(), criteria, number));
  }
}
