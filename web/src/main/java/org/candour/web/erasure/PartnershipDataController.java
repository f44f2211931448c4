package org.candour.web.erasure;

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
import org.candour.casework.erasure.ErasureScope;
import org.candour.edge.AtMost;
import org.candour.web.form.Submitted;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/**
 * Erases stored data of the partnership outside its cases and meetings. For the business unit only.
 */
@Path("p/{partnership}/retention/erasure")
@Controller
@RequestScoped
public class PartnershipDataController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return form(security).show(done);
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response submit(MultivaluedMap<String, String> fields, @Context SecurityContext security) {
    return form(security).submit(new Submitted(fields));
  }

  private StoredDataForm form(SecurityContext security) {
    return new StoredDataForm(
        casework.erasure(),
        pages,
        callers.enter(partnership, security),
        new ErasureScope.Partnership());
  }
}
