package org.candour.web.policy.calendar;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.Link;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.meetings.AffectedMeetings;

/** Closes a day or a period, after a preview of the deadlines that would move. */
@Path("p/{partnership}/calendar/close")
public class CloseDaysController extends AbstractPageController {
  private static final String TITLE = "Add non-working days";
  private static final Control<LocalDate> FROM =
      Control.date("from", "The start date").required("Enter the start date");
  private static final Control<LocalDate> UNTIL = Control.date("until", "The end date");
  private static final Control<String> NAME =
      Control.text("name").required("Enter a reason for the closure");

  @Inject ClosureService closureService;
  @Inject ListService listService;

  public record Links(String action, String back) {}

  /** The effect of the closure, with the meetings that are booked on its days. */
  public record Preview(
      Links links,
      String days,
      boolean needsApproval,
      List<Link> meetings,
      ClosureImpactSection impact) {}

  @GET
  public Response form() {
    return flow(caller()).show();
  }

  @POST
  @HasPreview
  @RateLimited(RateLimit.COMPARISON)
  public Response send(FormData data) {
    Caller caller = caller();
    return flow(caller)
        .preview(
            sent -> closureService.forecastImpact(user(), command(sent)),
            (sent, impact) -> preview(caller, impact, scheduledMeetings(caller, impact)))
        .submit(
            data,
            options -> closureService.execute(user(), command(data), options),
            CalendarUrls.all(caller),
            FlashMessage.RECORDED);
  }

  private static CalendarCommand.CloseDays command(FormData data) {
    LocalDate from = FROM.get(data);
    return new CalendarCommand.CloseDays(from, UNTIL.find(data).orElse(from), NAME.get(data));
  }

  static FormFlow flow(Caller caller) {
    require(caller.canManageCalendar());
    return FormFlow.of(
            "calendar/close-form.vm", CalendarUrls.below(caller, TITLE), form -> links(caller))
        .controls(FROM, UNTIL, NAME);
  }

  static FormPage preview(Caller caller, ClosureImpact impact, List<Link> meetings) {
    return new FormPage(
        "calendar/close-check.vm",
        CalendarUrls.below(caller, TITLE),
        new Preview(
            links(caller),
            LondonTime.formatDays(impact.from(), impact.until()),
            impact.second(),
            meetings,
            ClosureImpactSection.of(impact, caller)));
  }

  private static Links links(Caller caller) {
    return new Links(CalendarUrls.close(caller), CalendarUrls.all(caller));
  }

  private List<Link> scheduledMeetings(Caller caller, ClosureImpact impact) {
    return AffectedMeetings.links(
        caller,
        listService.meetings(user()),
        now(),
        (body, day) -> !day.isBefore(impact.from()) && !day.isAfter(impact.until()));
  }
}
