package org.candour.web.retention;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.Casework;
import org.candour.casework.retention.RecordOf;
import org.candour.edge.AtMost;
import org.candour.web.form.Submitted;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** The retention page of a case. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/cases/{reference}/retention")
@Controller
@RequestScoped
public class CaseRetentionController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return desk(security).show(done);
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    return desk(security).send(new Submitted(sent));
  }

  private RetentionDesk desk(SecurityContext security) {
    return new RetentionDesk(
        casework, pages, callers.enter(partnership, security), new RecordOf.Case(reference));
  }
}
