package org.candour.web.reviews.contacts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/** Downloads a letter to a family member or practitioner as a Word document. */
@Path("p/{partnership}/cases/{reference}/contacts/people/{member}/letters/{letter}")
@RequestScoped
public class ContactLetterDownload {
  @Inject Casework casework;

  @GET
  @Heavy
  public Response letter(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("member") String member,
      @PathParam("letter") String letter,
      @Context SecurityContext security) {
    return ContactLetter.of(letter)
        .flatMap(
            kind ->
                casework
                    .contacts()
                    .letter(
                        PageCallerResolver.tenantUser(partnership, security),
                        reference,
                        member,
                        kind))
        .map(DownloadResponses::word)
        .orElseThrow(NotFoundException::new);
  }
}
