package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.bodies.BodyPage;

/**
 * Raises an item for a body's next meeting, which may be of a body that the user does not sit on.
 */
@Path("p/{partnership}/bodies/{body}/raise")
@Controller
@RequestScoped
public class RaiseItemController extends AbstractController {

  private static final String TITLE = "Raise an item for the next meeting";

  @Inject BusinessService businessService;

  @PathParam("body")
  String body = "";

  @GET
  public Response form() {
    return show(200, open(), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response raise(FormData form) {
    UpcomingBusiness upcoming = open();
    return OutcomePage.of(
        businessService.raise(
            upcoming.caller().user(),
            body,
            ItemFormPage.add(form),
            CommandOptionFields.options(form)),
        after ->
            PageResponses.redirectTo(BodyPage.url(after.caller(), body), FlashMessage.ITEM_RAISED),
        (status, reasons) -> show(status, upcoming, form, ItemFormPage.atFields(reasons)));
  }

  private UpcomingBusiness open() {
    return businessService
        .upcoming(user(), body)
        .filter(UpcomingBusiness::mayRaise)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, UpcomingBusiness upcoming, FormData form, List<FieldError> errors) {
    Link group = Link.to(upcoming.rules().body().name(), BodyPage.url(upcoming.caller(), body));
    return PageResponses.show(
        status,
        "meetings/business/form.vm",
        MeetingPage.subpage(upcoming.caller(), group, TITLE).failing(!errors.isEmpty()),
        new ItemFormPage(
            group.text(),
            TITLE,
            group.href(),
            ItemFormPage.kinds(upcoming.rules(), form),
            List.of(),
            true,
            form,
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }
}
