package org.candour.web.policy.calendar;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureImpact;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.engine.calendar.Closure;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Withdraws a closure, or records the second person's approval or refusal. */
@Path("p/{partnership}/calendar/{place: \\d{1,9}}")
public class ClosureController extends AbstractPageController {
  private static final Control<String> REASON = Control.narrative("reason", "The reason");
  private static final Control<Boolean> APPROVES =
      Control.choice("answer", List.of("yes", "no"), "Select yes if you approve this change")
          .map("yes"::equals);

  @Inject ClosureService closureService;

  @PathParam("place")
  long sequence;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response form() {
    return flow(caller()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public Response send(FormData data) {
    Caller caller = caller();
    Closure closure = closure(view());
    boolean awaitingApproval = closure.asked().isPresent();
    return flow(caller)
        .controls(REASON, APPROVES.onlyIf(sent -> awaitingApproval))
        .submit(
            data,
            options -> closureService.execute(user(), command(closure, data), options),
            CalendarUrls.all(caller),
            awaitingApproval ? FlashMessage.RECORDED : FlashMessage.TAKEN_BACK);
  }

  private static CalendarCommand command(Closure closure, FormData data) {
    Optional<String> reason = REASON.find(data);
    if (closure.asked().isPresent()) {
      return new CalendarCommand.DecideCalendarChange(
          closure.asked().get().sequence(), APPROVES.get(data), reason);
    }
    return new CalendarCommand.ReopenDays(closure.sequence(), reason.orElse(""));
  }

  private FormFlow flow(Caller caller) {
    return FormFlow.of(form -> page(caller));
  }

  private FormPage page(Caller caller) {
    ClosureView view = view();
    Closure closure = closure(view);
    ClosureImpact impact = found(closureService.forecastImpact(user(), sequence));
    String title =
        closure.asked().isPresent()
            ? "Approve a change to non-working days"
            : "Remove non-working days";
    return new FormPage(
        "calendar/closure.vm",
        CalendarUrls.below(caller, title),
        ClosurePage.of(closure, view, impact, caller));
  }

  private ClosureView view() {
    return found(closureService.view(user()).filter(ClosureView::manages));
  }

  private Closure closure(ClosureView view) {
    return found(view.at(sequence));
  }
}
