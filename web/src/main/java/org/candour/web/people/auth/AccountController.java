package org.candour.web.people.auth;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.eclipse.microprofile.config.Config;

/** Shows the user's roles in a partnership, with links to their settings. */
@Path("p/{partnership}/account")
public class AccountController extends AbstractPageController {
  @Inject Config config;

  @GET
  public Response show() {
    Caller caller = caller();
    return PageResponses.show(
        "auth/account.vm",
        Page.of(caller, MenuSection.ACCOUNT, "Your account"),
        AccountPage.of(
            caller,
            partnershipService.of(account()).size() > 1,
            config.getOptionalValue("candour.sign-in.account-page", String.class)));
  }
}
