package org.candour.application.common.crypto;

import java.time.Instant;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A newly created invitation link. The secret is available only here; the service stores its hash.
 *
 * @param partnership the partnership that the invitee joins
 * @param name the invitee's name
 * @param until when the link expires
 */
public record IssuedInvitationLink(
    PartnershipId partnership, String name, Secret secret, Instant until) {
  /** Returns the URL path, without the service's base URL. */
  public String path() {
    return "/join/" + partnership.value() + "/" + secret.value();
  }
}
