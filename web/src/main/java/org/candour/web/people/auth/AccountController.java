package org.candour.web.people.auth;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.eclipse.microprofile.config.Config;

/** Shows the user's roles in a partnership, with links to their settings. */
@Path("p/{partnership}/account")
@Controller
@RequestScoped
public class AccountController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;
  @Inject Config config;

  @GET
  public Response show(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return pages.show(
        "auth/account.vm",
        Page.of(caller, MenuSection.ACCOUNT, "Your account"),
        AccountPage.of(
            caller,
            casework.partnerships().of(PageCallerResolver.person(security)).size() > 1,
            config.getOptionalValue("candour.sign-in.account-page", String.class)));
  }
}
