package org.candour.web.reviews.publication;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Lets the business unit see what is published, and turn the public page on or off. */
@Path("p/{partnership}/publications")
@Controller
@RequestScoped
public class PublicationsController extends AbstractController {
  @Inject PublicPageService publicPage;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    return show(200, List.of(), FlashMessage.textFor(done));
  }

  @POST
  public Response turn(FormData fields) {
    String state = fields.text("page");
    if (!Set.of("on", "off").contains(state)) {
      throw new BadRequestException();
    }
    boolean on = state.equals("on");
    return OutcomePage.of(
        publicPage.turn(user(), on),
        settings ->
            PageResponses.redirectTo(
                PublicationUrls.settings(settings.caller()),
                on ? FlashMessage.PUBLIC_PAGE_ON : FlashMessage.PUBLIC_PAGE_OFF),
        (status, reasons) ->
            show(status, reasons.stream().map(reason -> FieldError.of(reason, "")).toList(), ""));
  }

  private Response show(int status, List<FieldError> errors, String banner) {
    PublicPageService.Settings settings =
        publicPage.settings(user()).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "publication/publications.vm",
        Page.of(settings.caller(), MenuSection.WORK, "Publications")
            .failing(!errors.isEmpty())
            .withBanner(banner),
        PublicationsPage.of(settings, errors));
  }
}
