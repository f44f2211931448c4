package org.candour.web.policy.calendar;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.domain.rule.Reason;
import org.candour.engine.calendar.Closure;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Withdraws a closure, or records the second person's approval or refusal. */
@Path("p/{partnership}/calendar/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class ClosureController extends AbstractController {
  static final String REASON = "reason";
  static final String ANSWER = "answer";

  @Inject ClosureService closureService;

  @PathParam("place")
  long sequence;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response form() {
    Caller caller = caller();
    return show(200, caller, FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public Response send(FormData formData) {
    Caller caller = caller();
    Closure closure = closure(view(caller));
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.checkLength(REASON, formData));
    boolean answers = closure.asked().isPresent();
    if (answers && !formData.is(ANSWER, "yes") && !formData.is(ANSWER, "no")) {
      errors.add(FieldError.input(ANSWER, "Select yes if you approve this change"));
    }
    if (!errors.isEmpty()) {
      return show(422, caller, formData, errors);
    }
    return OutcomePage.of(
        closureService.execute(
            caller.user(), command(closure, formData), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                CalendarUrls.all(caller),
                answers ? FlashMessage.RECORDED : FlashMessage.TAKEN_BACK),
        (status, reasons) ->
            show(
                status,
                caller,
                formData,
                reasons.stream().map(ClosureController::toFieldError).toList()));
  }

  private static CalendarCommand command(Closure closure, FormData formData) {
    String reason = formData.text(REASON);
    return closure
        .asked()
        .<CalendarCommand>map(
            entry ->
                new CalendarCommand.AnswerDays(
                    entry.sequence(),
                    formData.is(ANSWER, "yes"),
                    Optional.of(reason).filter(r -> !r.isEmpty())))
        .orElseGet(() -> new CalendarCommand.OpenDays(closure.sequence(), reason));
  }

  private static FieldError toFieldError(Reason reason) {
    return FieldError.of(reason, reason.field().filter(REASON::equals).orElse(""));
  }

  private ClosureView view(Caller caller) {
    return closureService
        .view(caller.user())
        .filter(ClosureView::manages)
        .orElseThrow(NotFoundException::new);
  }

  private Closure closure(ClosureView view) {
    return view.at(sequence).orElseThrow(NotFoundException::new);
  }

  private Response show(int status, Caller caller, FormData formData, List<FieldError> errors) {
    ClosureView view = view(caller);
    Closure closure = closure(view);
    ClosureImpact impact =
        closureService.forecastImpact(caller.user(), sequence).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "calendar/closure.vm",
        CalendarUrls.below(
                caller,
                closure.asked().isPresent()
                    ? "Approve a change to non-working days"
                    : "Remove non-working days")
            .failing(!errors.isEmpty()),
        ClosurePage.of(closure, view, impact, caller, formData, errors));
  }
}
