package org.candour.web.reviews.contacts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.engine.contacts.Contact;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Downloads a letter to a family member or practitioner as a Word document. */
@Path("p/{partnership}/cases/{reference}/contacts/people/{member}/letters/{letter}")
public class ContactLetterDownload extends AbstractController {
  @Inject ContactService contactService;

  @GET
  @Heavy
  public Response letter(@PathParam("member") String member, @PathParam("letter") String letter) {
    ContactLetter kind = found(ContactLetter.of(letter));
    ContactsView view = found(contactService.view(user(), reference));
    return detour(view, found(view.contacts().person(member)))
        .map(PageResponses::redirectTo)
        .orElseGet(
            () ->
                DownloadResponses.word(
                    found(contactService.letter(user(), reference, member, kind))));
  }

  /** Returns the page that says why there is no letter, or that asks what must be known first. */
  static Optional<String> detour(ContactsView view, Contact person) {
    if (ContactLetter.whyWithheld(view, person).isPresent()) {
      return Optional.of(ContactUrls.person(view, person.id()) + "#letters");
    }
    return LetterLinks.asksFirst(view, person)
        ? Optional.of(SuspicionForm.url(view, person))
        : Optional.empty();
  }
}
