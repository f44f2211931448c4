package org.candour.web.people.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.admin.InvitationLinkService;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.application.work.home.HomeService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.Urls;

/** Carries an invitation through a sign-in whose target is the invitation's link. */
@ApplicationScoped
public class InvitedSignIn {
  private static final Pattern LINK = Pattern.compile("/join/([\\w-]+)/([\\w-]+)");

  @Inject InvitationLinkService invitationLinks;
  @Inject PartnershipService partnershipService;
  @Inject HomeService homeService;

  /** Returns the invited address, so that the user need not type it. */
  public Optional<String> address(String target) {
    Matcher link = LINK.matcher(target);
    return link.matches()
        ? invitationLinks.invitedAddress(link.group(1), link.group(2))
        : Optional.empty();
  }

  /** Accepts the invitation if there is nothing to ask the user, and returns the page to open. */
  public String complete(String target, PersonId account, AccountProfile profile) {
    Matcher link = LINK.matcher(target);
    return link.matches()
            && invitationLinks.joinIfAddressMatches(link.group(1), link.group(2), account, profile)
        ? landingUrl(link.group(1), account)
        : target;
  }

  /**
   * An agency contact goes to their request or their list of requests, and a reviewer to their
   * reviews. Others see their new roles.
   */
  String landingUrl(String partnership, PersonId account) {
    TenantUser user = partnershipService.signedIn(new PartnershipId(partnership), account);
    Optional<String> request = homeService.soleRequest(user);
    if (request.isPresent()) {
      return Urls.of("p", partnership, "cases", request.get());
    }
    return homeService.owesReturn(user) || isReviewer(user)
        ? Urls.of("p", partnership, "work")
        : Urls.of("p", partnership, "people", "person")
            + "?who="
            + Urls.encode(user.person().value());
  }

  private boolean isReviewer(TenantUser user) {
    return partnershipService
        .resolveCaller(user)
        .filter(caller -> caller.role() == PrimaryRole.REVIEWER)
        .isPresent();
  }
}
