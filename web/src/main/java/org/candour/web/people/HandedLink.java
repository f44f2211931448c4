package org.candour.web.people;

import jakarta.servlet.http.HttpServletRequest;
import org.candour.casework.secret.MadeLink;
import org.candour.edge.PublicAddress;
import org.candour.time.Civil;

/**
 * An invitation link for the inviter to pass on. It is shown only in the response to the form that
 * created it, because only its hash is stored.
 *
 * @param name the invitee's name
 * @param until the expiry date, formatted
 */
public record HandedLink(String name, String address, String until) {
  /** Builds the absolute URL from the configured public URL, or else from the request's origin. */
  public static HandedLink of(MadeLink link, HttpServletRequest request) {
    String asked = request.getRequestURL().toString();
    String here =
        PublicAddress.ofThisService()
            .at(link.path())
            .map(Object::toString)
            .orElseGet(() -> asked.replaceFirst("(://[^/]*)/.*", "$1") + link.path());
    return new HandedLink(link.name(), here, Civil.words(Civil.dayOf(link.until())));
  }
}
