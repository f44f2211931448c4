package org.candour.web.reviews.contacts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads a letter to a family member or practitioner as a Word document. */
@Path("p/{partnership}/cases/{reference}/contacts/people/{member}/letters/{letter}")
public class ContactLetterDownload extends AbstractController {
  @Inject ContactService contactService;

  @GET
  @Heavy
  public Response letter(@PathParam("member") String member, @PathParam("letter") String letter) {
    return DownloadResponses.word(
        found(
            ContactLetter.of(letter)
                .flatMap(kind -> contactService.letter(user(), reference, member, kind))));
  }
}
