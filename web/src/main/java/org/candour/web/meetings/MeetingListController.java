package org.candour.web.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Caller;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Now;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Lists the meetings of a partnership's bodies, and schedules new ones. */
@Path("p/{partnership}/meetings")
@Controller
@RequestScoped
public class MeetingListController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @GET
  public Response list(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "meetings/meetings.vm",
        Page.of(caller, MenuSection.MEETINGS, "Meetings"),
        MeetingListPage.of(casework.lists().meetings(caller.who()), caller, now.instant()));
  }

  @GET
  @Path("call")
  public Response form(
      @PathParam("partnership") String partnership,
      @QueryParam("body") @DefaultValue("") String body,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, CallForm.beginning(body), List.of());
  }

  @POST
  @Path("call")
  public Response call(
      @PathParam("partnership") String partnership,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(form);
    CallForm filled = new CallForm(said, caller);
    if (!filled.wrong().isEmpty()) {
      return show(422, caller, said, filled.wrong());
    }
    if (filled.proposed(casework).asks(said)) {
      return show(200, caller, said, List.of());
    }
    return OutcomePage.of(
        casework
            .meetings()
            .call(caller.who(), filled.body(), filled.startsAt(), filled.mode(), filled.terms()),
        meeting -> {
          String id = meeting.standing().meeting();
          if (!filled.link().isEmpty()) {
            Command.OnMeeting link = new Command.LinkMeeting(filled.link());
            casework.meetings().on(caller.who(), filled.body(), id, link, Terms.now());
          }
          return Pages.goTo(MeetingPage.address(caller, filled.body(), id), Done.CALLED);
        },
        (status, reasons) ->
            show(status, caller, said, reasons.stream().map(CallForm::wrong).toList()));
  }

  private Response show(int status, Caller caller, Submitted said, List<FieldError> wrong) {
    String list = Addresses.of("p", caller.who().partnership().value(), "meetings");
    CallForm filled = new CallForm(said, caller);
    return pages.show(
        status,
        "meetings/call.vm",
        Page.of(caller, MenuSection.MEETINGS, "Set a meeting")
            .under(Link.to("Meetings", list))
            .failing(!wrong.isEmpty()),
        filled.page(wrong, filled.proposed(casework)));
  }
}
