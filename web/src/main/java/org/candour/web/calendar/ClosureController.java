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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.closure.ClosureView;
import org.candour.casework.closure.Foretold;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.engine.closure.Closure;
import org.candour.rule.Reason;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Withdraws a closure, or records the second person's approval or refusal. */
@Path("p/{partnership}/calendar/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class ClosureController {
  static final String REASON = "reason";
  static final String ANSWER = "answer";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("place")
  long place;

  @GET
  @Paced(Pace.COMPARISON)
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, Submitted.nothing(), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  @Paced(Pace.COMPARISON)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    Closure closure = closure(view(caller));
    List<FieldError> wrong = new ArrayList<>(TermsFields.overlong(REASON, said));
    boolean answers = closure.asked().isPresent();
    if (answers && !said.is(ANSWER, "yes") && !said.is(ANSWER, "no")) {
      wrong.add(FieldError.input(ANSWER, "Choose whether you agree"));
    }
    if (!wrong.isEmpty()) {
      return show(422, caller, said, wrong);
    }
    return OutcomePage.of(
        casework.closures().on(caller.who(), command(closure, said), TermsFields.terms(said)),
        done -> Pages.goTo(CalendarAddress.all(caller), answers ? Done.RECORDED : Done.TAKEN_BACK),
        (status, reasons) ->
            show(status, caller, said, reasons.stream().map(ClosureController::wrong).toList()));
  }

  private static Command.OnDays command(Closure closure, Submitted said) {
    String reason = said.text(REASON);
    return closure
        .asked()
        .<Command.OnDays>map(
            entry ->
                new Command.AnswerDays(
                    entry.place(),
                    said.is(ANSWER, "yes"),
                    Optional.of(reason).filter(r -> !r.isEmpty())))
        .orElseGet(() -> new Command.OpenDays(closure.place(), reason));
  }

  private static FieldError wrong(Reason reason) {
    return FieldError.of(reason, reason.field().filter(REASON::equals).orElse(""));
  }

  private ClosureView view(Caller caller) {
    return casework
        .closures()
        .view(caller.who())
        .filter(ClosureView::manages)
        .orElseThrow(NotFoundException::new);
  }

  private Closure closure(ClosureView view) {
    return view.at(place).orElseThrow(NotFoundException::new);
  }

  private Response show(int status, Caller caller, Submitted said, List<FieldError> wrong) {
    ClosureView view = view(caller);
    Closure closure = closure(view);
    Foretold foretold =
        casework.closures().foretell(caller.who(), place).orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "calendar/closure.vm",
        CalendarAddress.below(
                caller, closure.asked().isPresent() ? "Do you agree?" : "Open these days again")
            .failing(!wrong.isEmpty()),
        ClosurePage.of(closure, view, foretold, caller, said, wrong));
  }
}
