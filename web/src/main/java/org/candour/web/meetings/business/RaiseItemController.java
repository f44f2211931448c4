package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.UUID;
import org.candour.application.Casework;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.PageCallerResolver;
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
public class RaiseItemController {

  private static final String TITLE = "Raise an item for the next meeting";

  @Inject Casework casework;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("body")
  String body = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, open(security), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response raise(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    UpcomingBusiness upcoming = open(security);
    FormData form = new FormData(sent);
    return OutcomePage.of(
        casework
            .business()
            .raise(
                upcoming.caller().who(),
                body,
                ItemFormPage.add(form),
                CommandOptionFields.options(form)),
        after ->
            PageResponses.redirectTo(BodyPage.url(after.caller(), body), FlashMessage.ITEM_RAISED),
        (status, reasons) -> show(status, upcoming, form, ItemFormPage.atFields(reasons)));
  }

  private UpcomingBusiness open(SecurityContext security) {
    return casework
        .business()
        .upcoming(PageCallerResolver.tenantUser(partnership, security), body)
        .filter(UpcomingBusiness::mayRaise)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, UpcomingBusiness upcoming, FormData form, List<FieldError> wrong) {
    Link group = Link.to(upcoming.rules().body().name(), BodyPage.url(upcoming.caller(), body));
    return pages.show(
        status,
        "meetings/business/form.vm",
        MeetingPage.subpage(upcoming.caller(), group, TITLE).failing(!wrong.isEmpty()),
        new ItemFormPage(
            group.text(),
            TITLE,
            group.href(),
            ItemFormPage.kinds(upcoming.rules(), form),
            List.of(),
            true,
            form,
            UUID.randomUUID().toString(),
            ErrorSummary.of(wrong)));
  }
}
