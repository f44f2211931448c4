package org.candour.web.people.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.web.common.Link;
import org.candour.web.common.PartnershipLinks;
import org.candour.web.common.Urls;

/**
 * View model for the account page.
 *
 * @param more the partnership's pages that are not in the user's menu
 */
public record AccountPage(String roles, String agencies, List<Link> settings, List<Link> more) {
  static AccountPage of(
      Caller caller, boolean hasOtherPartnerships, Optional<String> signInSettings) {
    String base = Urls.inPartnership(caller);
    List<Link> settings = new ArrayList<>();
    settings.add(
        Link.to(
            "Your telephone number, time away and cover",
            base + "/people/reach?who=" + Urls.encode(caller.user().person().value())));
    settings.add(Link.to("Email settings", base + "/mail"));
    settings.add(Link.to("Your drafts", "/kept"));
    settings.add(Link.to("Where you are signed in", "/sessions"));
    signInSettings.ifPresent(
        url -> settings.add(Link.to("Your password, authenticator app and passkeys", url)));
    if (hasOtherPartnerships) {
      settings.add(Link.to("Switch partnership", "/partnerships"));
    }
    return new AccountPage(
        caller.role() == PrimaryRole.AGENCY_CONTACT
            ? "Agency contact"
            : String.join(", ", caller.capacities()),
        String.join(
            ", ",
            caller.agencies().stream()
                .map(caller.framework().register()::agencyName)
                .sorted()
                .toList()),
        settings,
        PartnershipLinks.outsideMenu(caller));
  }
}
