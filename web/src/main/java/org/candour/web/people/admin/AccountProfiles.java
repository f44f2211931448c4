package org.candour.web.people.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.auth.SessionService;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.candour.http.OidcLogin;
import org.candour.http.SessionCookie;

/** Finds the name and email address of the signed-in account. */
@ApplicationScoped
public class AccountProfiles {
  @Inject SessionService sessions;
  @Inject OidcLogin oidc;
  @Inject Instance<DemoSignIns> demoUsers;

  /** Read from the ID token in the session, so that no readable copy of the address is stored. */
  public AccountProfile of(PersonId account, HttpServletRequest request) {
    if (demoUsers.isResolvable() && demoUsers.get().isDemoUser(account.value())) {
      return AccountProfile.DEMO;
    }
    return SessionCookie.in(request)
        .flatMap(sessions::ticket)
        .map(oidc::profile)
        .orElse(AccountProfile.UNKNOWN);
  }
}
