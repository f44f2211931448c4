package org.candour.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import org.candour.api.edge.OpenToAll;
import org.candour.api.problem.ProblemType;
import org.candour.api.problem.Stopped;

/**
 * Serves a short explanation of each problem type, at the URL given in a problem response's {@code
 * type}.
 */
@Path("problems")
@OpenToAll
public class ProblemsResource {
  @GET
  @Path("{problem}")
  @Produces(MediaType.TEXT_PLAIN + ";charset=UTF-8")
  public String one(@PathParam("problem") String problem) {
    return Arrays.stream(ProblemType.values())
        .filter(type -> type.slug().equals(problem))
        .findFirst()
        .map(type -> type.title() + " (" + type.status() + ")\n\n" + type.means() + "\n")
        .orElseThrow(Stopped::notFound);
  }
}
