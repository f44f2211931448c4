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
import org.candour.api.view.FieldsOf;
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.criteria.Facts;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/**
 * REST endpoint that finds earlier cases about the same person. Uses POST to keep names out of
 * URLs.
 */
@Path("partnerships/{partnership}/referred-before")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReferredBeforeResource {
  /** The same body size limit as a referral, in bytes. */
  private static final int NARRATIVES = 256 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Returns the cases accessible to the caller that match a referral's facts. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  @Paced(Pace.COMPARISON)
  public FoundCases find(@PathParam("partnership") String partnership, Form form) {
    Caller caller = callers.caller(partnership);
    Facts facts = new Facts(FieldsOf.facts(caller.framework()).in(form, "facts"));
    form.done();
    return FoundCases.of(casework.lists().referredBefore(caller.who(), facts));
  }
}
