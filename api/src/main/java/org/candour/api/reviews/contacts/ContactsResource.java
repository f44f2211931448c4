package org.candour.api.reviews.contacts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/**
 * REST endpoint that reads contact with the family and practitioners, and drafts letters to them.
 */
@Path("partnerships/{partnership}/cases/{reference}/contacts")
public class ContactsResource extends AbstractResource {
  @Inject ContactService contactService;

  @GET
  public ContactsResponse read() {
    return ContactsResponse.of(found(contactService.view(user(), reference)));
  }

  @GET
  @Heavy
  @Path("{member}/letters/{letter}")
  @Produces(MediaType.WILDCARD)
  public Response letter(
      @PathParam("member") String member,
      @PathParam("letter") String letter,
      @QueryParam("format") @DefaultValue("") String format) {
    TenantUser user = user();
    return ContactLetter.of(letter)
        .flatMap(kind -> contactService.letter(user, reference, member, kind))
        .map(paper -> DownloadResponses.pdfOrWord(format, paper))
        .orElseThrow(ProblemException::notFound);
  }
}
