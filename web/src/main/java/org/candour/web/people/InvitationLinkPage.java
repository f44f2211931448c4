package org.candour.web.people;

import jakarta.servlet.http.HttpServletRequest;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.domain.time.LondonTime;
import org.candour.http.PublicUrl;

/**
 * An invitation link for the inviter to pass on. It is shown only in the response to the form that
 * created it, because only its hash is stored.
 *
 * @param name the invitee's name
 * @param until the expiry date, formatted
 */
public record InvitationLinkPage(String name, String address, String until) {
  public static InvitationLinkPage of(IssuedInvitationLink link, HttpServletRequest request) {
    return new InvitationLinkPage(
        link.name(),
        absoluteUrl(link.path(), request),
        LondonTime.format(LondonTime.dayOf(link.until())));
  }

  /** Builds an absolute URL from the configured public URL, or else from the request's origin. */
  public static String absoluteUrl(String path, HttpServletRequest request) {
    return PublicUrl.fromConfig()
        .resolve(path)
        .map(Object::toString)
        .orElseGet(
            () -> request.getRequestURL().toString().replaceFirst("(://[^/]*)/.*", "$1") + path);
  }
}
