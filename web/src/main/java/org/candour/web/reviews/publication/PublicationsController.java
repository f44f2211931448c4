package org.candour.web.reviews.publication;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import org.candour.application.records.privacy.PrivacyNoticeService;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Lets the business unit see what is published, and turn the public page on or off. */
@Path("p/{partnership}/publications")
public class PublicationsController extends AbstractPageController {
  @Inject PublicPageService publicPage;
  @Inject PrivacyNoticeService privacyNotices;

  @GET
  public Response list() {
    return FormFlow.of(form -> page()).show();
  }

  @POST
  public Response turn(FormData data) {
    String state = data.text("page");
    if (!Set.of("on", "off").contains(state)) {
      throw new BadRequestException();
    }
    boolean on = state.equals("on");
    return FormFlow.of(form -> page())
        .submit(
            data,
            options -> publicPage.turn(user(), on),
            settings ->
                PageResponses.redirectTo(
                    PublicationUrls.settings(settings.caller()),
                    on ? FlashMessage.PUBLIC_PAGE_ON : FlashMessage.PUBLIC_PAGE_OFF));
  }

  private FormPage page() {
    PublicPageService.Settings settings = found(publicPage.settings(user()));
    return new FormPage(
        "publication/publications.vm",
        Page.of(settings.caller(), MenuSection.BUSINESS, "Publications"),
        PublicationsPage.of(settings, found(privacyNotices.find(user()))));
  }
}
