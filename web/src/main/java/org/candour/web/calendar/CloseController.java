package org.candour.web.calendar;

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
import org.candour.casework.Casework;
import org.candour.casework.closure.Foretold;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.rule.Reason;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.meetings.CalledMeetings;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Closes a day or a period, after a preview of the deadlines that would move. */
@Path("p/{partnership}/calendar/close")
@Controller
@RequestScoped
public class CloseController {
  private static final String TITLE = "Close a day or a period";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return ask(200, new CloseForm(enter(security), Submitted.nothing()), List.of());
  }

  @POST
  @LooksFirst
  @Paced(Pace.COMPARISON)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    CloseForm form = new CloseForm(enter(security), said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage == FormStage.FORM) {
      return ask(wrong.isEmpty() ? 200 : 422, form, wrong);
    }
    if (stage == FormStage.CHECK) {
      return OutcomePage.of(
          casework.closures().foretell(form.caller().who(), form.command()),
          foretold ->
              pages.show(
                  "calendar/close-check.vm",
                  CalendarAddress.below(form.caller(), TITLE),
                  form.page(foretold, called(form.caller(), foretold))),
          (status, reasons) -> again(status, form, reasons));
    }
    return OutcomePage.of(
        casework.closures().on(form.caller().who(), form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(CalendarAddress.all(form.caller()), Done.RECORDED),
        (status, reasons) -> again(status, form, reasons));
  }

  private List<Link> called(Caller caller, Foretold foretold) {
    return CalledMeetings.links(
        caller,
        casework.lists().meetings(caller.who()),
        casework.now(),
        (body, day) -> !day.isBefore(foretold.from()) && !day.isAfter(foretold.until()));
  }

  private Response again(int status, CloseForm form, List<Reason> reasons) {
    return ask(status, form, reasons.stream().map(CloseForm::wrong).toList());
  }

  /** Resolves the caller, responding with 404 if they may not close days. */
  private Caller enter(SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    if (!caller.runs()) {
      throw new NotFoundException();
    }
    return caller;
  }

  private Response ask(int status, CloseForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "calendar/close-form.vm",
        CalendarAddress.below(form.caller(), TITLE).failing(!wrong.isEmpty()),
        form.page(wrong));
  }
}
