package org.candour.web.people.auth;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.people.auth.SavedForm;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.savedforms.SavedForms;
import org.jspecify.annotations.Nullable;

/**
 * Offers the forms saved when a session ended, to resume or discard. They are visible only to the
 * same user in the same browser.
 */
@Path("kept")
@Controller
@RequestScoped
public class SavedFormsController extends AbstractController {
  static final String ADDRESS = "/kept";

  @Inject SavedForms savedForms;

  @GET
  public Response offer(
      @QueryParam("to") @Nullable String to, @Context HttpServletRequest request) {
    List<SavedForm> all = savedForms.of(account(), request);
    return all.isEmpty()
        ? PageResponses.redirectTo(SignInController.safeRedirectTarget(to))
        : PageResponses.show(
            "auth/kept.vm",
            Page.plain("You have unsent answers"),
            SavedFormsPage.of(all, SignInController.safeRedirectTarget(to)));
  }

  @POST
  @Path("discard")
  public Response discard(
      @FormParam("partnership") @Nullable String partnership,
      @FormParam("id") @Nullable String id,
      @FormParam("to") @Nullable String to) {
    PersonId person = account();
    try {
      savedForms.delete(new PartnershipId(text(partnership)), person, text(id));
    } catch (IllegalArgumentException notOne) {
      throw new NotFoundException(notOne);
    }
    return PageResponses.redirectTo(ADDRESS + "?to=" + SignInController.safeRedirectTarget(to));
  }

  private static String text(@Nullable String sent) {
    if (sent == null) {
      throw new NotFoundException();
    }
    return sent;
  }
}
