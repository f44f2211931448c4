package org.candour.web.packs;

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
import org.candour.application.packs.PackTarget;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.form.FormData;
import org.jspecify.annotations.Nullable;

/** Lists, creates and shows the packs of a review. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/packs")
@Controller
@RequestScoped
public class ReviewPacksController {
  @Inject PackPageHandler packs;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  private PackTarget of() {
    return new PackTarget.OfReview(reference, review);
  }

  @GET
  @Heavy
  public Response list(@Context SecurityContext security) {
    return packs.list(PageCallerResolver.tenantUser(partnership, security), of());
  }

  @POST
  @Heavy
  public Response make(@Context SecurityContext security) {
    return packs.make(PageCallerResolver.tenantUser(partnership, security), of());
  }

  @GET
  @Path("{number: [0-9]{1,6}}")
  @Heavy
  public Response show(
      @PathParam("number") int number,
      @QueryParam("done") @Nullable String done,
      @QueryParam("progress") boolean progress,
      @Context SecurityContext security) {
    return packs.show(
        PageCallerResolver.tenantUser(partnership, security), of(), number, done, progress);
  }

  /** Saves a private note or requests the PDF, according to the {@code do} field. */
  @POST
  @Path("{number: [0-9]{1,6}}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Heavy
  public Response act(
      @PathParam("number") int number,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    return packs.act(
        PageCallerResolver.tenantUser(partnership, security), of(), number, new FormData(form));
  }
}
