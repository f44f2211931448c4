package org.candour.web.people.auth;

import jakarta.inject.Inject;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.people.auth.FormDraftService;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.savedforms.FormDrafts;
import org.candour.web.common.savedforms.SavedForms;
import org.jspecify.annotations.Nullable;

/**
 * Saves the user's drafts, and lists them with the forms saved when a session ended, to resume or
 * discard.
 */
@Path("kept")
public class SavedFormsController extends AbstractPageController {
  static final String ADDRESS = "/kept";

  @Inject SavedForms savedForms;
  @Inject FormDrafts formDrafts;
  @Inject FormDraftService drafts;

  @GET
  public Response offer(@QueryParam("to") @Nullable String to) {
    List<SavedForm> all = new ArrayList<>(savedForms.of(account(), request));
    all.addAll(drafts.of(account()));
    return all.isEmpty() && to != null
        ? PageResponses.redirectTo(SignInController.safeRedirectTarget(to))
        : PageResponses.show(
            "auth/kept.vm",
            Page.plain("Your drafts"),
            SavedFormsPage.of(all, SignInController.safeRedirectTarget(to)));
  }

  /**
   * Saves a long form as a draft, for its Save button or for the script that does so as the user
   * types.
   */
  @POST
  @Path("draft")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData data) {
    String resumeUrl =
        found(FormBodyFilter.postedForm(request).flatMap(form -> formDrafts.save(account(), form)));
    return data.is(FormDrafts.SAVE_BUTTON, "yes")
        ? PageResponses.redirectTo(resumeUrl)
        : Response.noContent().build();
  }

  /** Without {@code to}, deleting a draft returns to its form. */
  @POST
  @Path("discard")
  public Response discard(
      @FormParam("partnership") @Nullable String partnership,
      @FormParam("id") @Nullable String id,
      @FormParam("to") @Nullable String to) {
    PersonId person = account();
    try {
      PartnershipId tenant = new PartnershipId(text(partnership));
      Optional<SavedForm> draft = Optional.empty();
      if (SavedFormService.Purpose.of(text(id)) == SavedFormService.Purpose.DRAFT) {
        draft = drafts.discard(partnershipService.signedIn(tenant, person), text(id));
      } else {
        savedForms.delete(tenant, person, text(id));
      }
      if (draft.isPresent() && to == null) {
        return PageResponses.redirectTo(draft.get().address());
      }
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
