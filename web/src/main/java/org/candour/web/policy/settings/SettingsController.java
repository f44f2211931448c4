package org.candour.web.policy.settings;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/** Shows the Settings page. */
@Path("p/{partnership}/settings")
public class SettingsController extends AbstractPageController {
  @GET
  public Response show() {
    Caller caller = caller();
    return PageResponses.show(
        "policy/settings.vm",
        Page.of(caller, MenuSection.SETTINGS, "Settings"),
        SettingsPage.of(caller));
  }
}
