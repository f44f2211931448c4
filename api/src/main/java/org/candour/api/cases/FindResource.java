package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.edge.ApiCallers;
import org.candour.api.json.Form;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/** REST endpoint for case search. Uses POST to keep names out of URLs. */
@Path("partnerships/{partnership}/find")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class FindResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** One page of the cases and meetings that match a reference, name or word. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.COMPARISON)
  public FoundCases find(@PathParam("partnership") String partnership, Form form) {
    Who who = callers.caller(partnership).who();
    String text = form.text("text");
    int page = form.optionalNumber("page").orElse(1);
    form.done();
    return FoundCases.of(casework.lists().search(who, text, page));
  }
}
