package org.candour.web.subjectaccess;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.edge.BundleResponse;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.CsrfCookie;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Downloads a subject access bundle. It returns a file, so it is not an MVC controller. */
@Path("p/{partnership}/subject-access/bundle")
@RequestScoped
public class BundleDownload {
  @Inject Casework casework;
  @Inject Attachments attachments;
  @Inject PageCallers callers;

  @PathParam("partnership")
  String partnership = "";

  /** Where a user lands who signed in again after sending the form: back at the start. */
  @GET
  public Response start(@Context SecurityContext security) {
    if (!casework.subjectAccess().isAllowed(callers.enter(partnership, security).who())) {
      throw new NotFoundException();
    }
    return Pages.goTo(Addresses.of("p", partnership, "subject-access"));
  }

  /** The full bundle or the redacted copy, by the button that was pressed. */
  @POST
  @Paced(Pace.EXPORT)
  public Response download(
      MultivaluedMap<String, String> fields,
      @Context HttpServletRequest request,
      @Context SecurityContext security) {
    if (!CsrfCookie.ofThisService().ours(request, fields.getFirst("csrf"))) {
      throw new jakarta.mvc.security.CsrfValidationException("invalid form token");
    }
    Who who = callers.enter(partnership, security).who();
    if (!casework.subjectAccess().isAllowed(who)) {
      throw new NotFoundException();
    }
    SubjectAccessForm form = new SubjectAccessForm(new Submitted(fields));
    boolean full = form.fields().is("copy", "full");
    if (!form.searchErrors().isEmpty()
        || !form.selectionErrors().isEmpty()
        || !form.redactionErrors().isEmpty()
        || (!full && form.namesToRedact().isEmpty())) {
      throw new BadRequestException();
    }
    return casework
        .subjectAccess()
        .bundle(who, form.selection(), full ? List.of() : form.namesToRedact(), attachments)
        .map(BundleResponse::of)
        .orElseThrow(NotFoundException::new);
  }
}
