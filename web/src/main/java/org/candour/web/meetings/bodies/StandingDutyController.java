package org.candour.web.meetings.bodies;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.common.command.DutyCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.BodyView;
import org.candour.application.meetings.DutyService;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Lists the standing duties, records that one was done, and withdraws such a record. */
@Path("p/{partnership}/duties")
@Controller
@RequestScoped
public class StandingDutyController extends AbstractController {
  @Inject DutyService dutyService;
  @Inject PageClock clock;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    return PageResponses.show(
        "meetings/bodies/duties.vm",
        BodyPage.layout(caller, "Recurring tasks").withBanner(FlashMessage.textFor(done)),
        DutiesPage.of(dutyService.all(caller.user()), caller, clock.instant()));
  }

  @GET
  @Path("{duty}")
  public Response form(@PathParam("duty") String duty) {
    Caller caller = caller();
    return show(
        200, caller, form(caller, duty, new FormData(new MultivaluedHashMap<>())), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("{duty}")
  public Response done(@PathParam("duty") String duty, FormData formData) {
    Caller caller = caller();
    DutyForm form = form(caller, duty, formData);
    List<FieldError> errors = CommandOptionFields.validate(formData);
    return errors.isEmpty()
        ? OutcomePage.of(
            dutyService.recordDone(
                caller.user(), form.command(), CommandOptionFields.options(formData)),
            view -> PageResponses.redirectTo(returnUrl(caller, view), FlashMessage.RECORDED),
            (status, reasons) ->
                show(status, caller, form, reasons.stream().map(form::toFieldError).toList()))
        : show(422, caller, form, errors);
  }

  @GET
  @Path("{duty}/{place: \\d{1,9}}/back")
  public Response confirmWithdrawal(
      @PathParam("duty") String duty, @PathParam("place") long sequence) {
    return confirmWithdrawal(200, caller(), duty, sequence, List.of());
  }

  @POST
  @Path("{duty}/{place: \\d{1,9}}/back")
  public Response takeBack(
      @PathParam("duty") String duty, @PathParam("place") long sequence, FormData sent) {
    Caller caller = caller();
    return OutcomePage.of(
        dutyService.withdraw(
            caller.user(),
            new DutyCommand.TakeBackDuty(duty, sequence),
            CommandOptionFields.options(sent)),
        view -> PageResponses.redirectTo(returnUrl(caller, view), FlashMessage.TAKEN_BACK),
        (status, reasons) ->
            confirmWithdrawal(
                status,
                caller,
                duty,
                sequence,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, Caller caller, DutyForm form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "meetings/bodies/done.vm",
        subpage(caller, "Complete a recurring task").failing(!errors.isEmpty()),
        form.page(errors));
  }

  private DutyForm form(Caller caller, String duty, FormData formData) {
    BodyView view = view(caller, duty);
    return new DutyForm(
        view.duty(duty).orElseThrow(NotFoundException::new),
        BodyPage.name(view),
        DutyPanel.url(caller, duty),
        returnUrl(caller, view),
        formData);
  }

  private Response confirmWithdrawal(
      int status, Caller caller, String duty, long sequence, List<FieldError> errors) {
    BodyView view = view(caller, duty);
    DutyPanel panel =
        DutyPanel.of(
            view.duty(duty).orElseThrow(NotFoundException::new), view, caller, clock.instant());
    String action = DutyPanel.url(caller, duty) + Urls.of(Long.toString(sequence), "back");
    DutyPanel.Line line =
        panel.done().stream()
            .filter(l -> l.href().equals(action))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "meetings/bodies/back.vm",
        subpage(caller, "Withdraw an entry").failing(!errors.isEmpty()),
        new DutyWithdrawalPage(
            BodyPage.name(view),
            panel.name(),
            line,
            action,
            returnUrl(caller, view),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }

  private BodyView view(Caller caller, String duty) {
    return view(dutyService, caller, duty);
  }

  static BodyView view(DutyService dutyService, Caller caller, String duty) {
    RecurringDuty recurringDuty = caller.framework().duties().get(duty);
    if (recurringDuty == null) {
      throw new NotFoundException();
    }
    return dutyService
        .of(caller.user(), recurringDuty.body().orElse(""))
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Returns the URL to go back to: the body's page, or the duty list for a duty that belongs to no
   * body.
   */
  static String returnUrl(Caller caller, BodyView view) {
    return view.body().isEmpty() ? list(caller) : BodyPage.url(caller, view.body());
  }

  private static String list(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "duties");
  }

  static Page subpage(Caller caller, String title) {
    return BodyPage.layout(caller, title)
        .withBreadcrumbs(
            Link.to("Meetings", Urls.of("p", caller.user().partnership().value(), "meetings")),
            Link.to("Recurring tasks", list(caller)));
  }
}
