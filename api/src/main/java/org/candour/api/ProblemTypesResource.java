package org.candour.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import org.candour.api.common.filter.PublicEndpoint;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.ProblemType;

/**
 * Serves a short explanation of each problem type, at the URL given in a problem response's {@code
 * type}.
 */
@Path("problems")
@PublicEndpoint
public class ProblemTypesResource {
  @GET
  @Path("{problem}")
  @Produces(MediaType.TEXT_PLAIN + ";charset=UTF-8")
  public String describe(@PathParam("problem") String problem) {
    return Arrays.stream(ProblemType.values())
        .filter(type -> type.slug().equals(problem))
        .findFirst()
        .map(type -> type.title() + " (" + type.status() + ")\n\n" + type.explanation() + "\n")
        .orElseThrow(ProblemException::notFound);
  }
}
