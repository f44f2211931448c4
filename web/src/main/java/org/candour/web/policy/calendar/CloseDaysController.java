package org.candour.web.policy.calendar;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.rule.Reason;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.meetings.AffectedMeetings;

/** Closes a day or a period, after a preview of the deadlines that would move. */
@Path("p/{partnership}/calendar/close")
@Controller
@RequestScoped
public class CloseDaysController extends AbstractController {
  private static final String TITLE = "Add non-working days";

  @Inject ClosureService closureService;
  @Inject ListService listService;

  @GET
  public Response form() {
    return showForm(200, new CloseDaysForm(enter(), FormData.empty()), List.of());
  }

  @POST
  @HasPreview
  @RateLimited(RateLimit.COMPARISON)
  public Response send(MultivaluedMap<String, String> sent) {
    FormData formData = new FormData(sent);
    CloseDaysForm form = new CloseDaysForm(enter(), formData);
    List<FieldError> errors = form.errors();
    FormStage stage = FormStage.of(formData, errors);
    if (stage == FormStage.FORM) {
      return showForm(errors.isEmpty() ? 200 : 422, form, errors);
    }
    if (stage == FormStage.CHECK) {
      return OutcomePage.of(
          closureService.forecastImpact(form.caller().user(), form.command()),
          impact ->
              pages.show(
                  "calendar/close-check.vm",
                  CalendarUrls.below(form.caller(), TITLE),
                  form.page(impact, scheduledMeetings(form.caller(), impact))),
          (status, reasons) -> showRefusal(status, form, reasons));
    }
    return OutcomePage.of(
        closureService.execute(
            form.caller().user(), form.command(), CommandOptionFields.options(formData)),
        view -> PageResponses.redirectTo(CalendarUrls.all(form.caller()), FlashMessage.RECORDED),
        (status, reasons) -> showRefusal(status, form, reasons));
  }

  private List<Link> scheduledMeetings(Caller caller, ClosureImpact impact) {
    return AffectedMeetings.links(
        caller,
        listService.meetings(caller.user()),
        now(),
        (body, day) -> !day.isBefore(impact.from()) && !day.isAfter(impact.until()));
  }

  private Response showRefusal(int status, CloseDaysForm form, List<Reason> reasons) {
    return showForm(status, form, reasons.stream().map(CloseDaysForm::errors).toList());
  }

  /** Resolves the caller, responding with 404 if they may not close days. */
  private Caller enter() {
    Caller caller = caller();
    if (!caller.inBusinessUnit()) {
      throw new NotFoundException();
    }
    return caller;
  }

  private Response showForm(int status, CloseDaysForm form, List<FieldError> errors) {
    return pages.show(
        status,
        "calendar/close-form.vm",
        CalendarUrls.below(form.caller(), TITLE).failing(!errors.isEmpty()),
        form.page(errors));
  }
}
