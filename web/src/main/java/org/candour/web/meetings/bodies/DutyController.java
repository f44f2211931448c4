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
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.UUID;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.meetings.BodyView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.pathway.StandingDuty;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.Now;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** Lists the standing duties, records that one was done, and withdraws such a record. */
@Path("p/{partnership}/duties")
@Controller
@RequestScoped
public class DutyController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response list(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "meetings/bodies/duties.vm",
        BodyPage.frame(caller, "Standing duties").saying(Done.words(done)),
        DutiesPage.of(casework.duties().all(caller.who()), caller, now.instant()));
  }

  @GET
  @Path("{duty}")
  public Response form(@PathParam("duty") String duty, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(
        200, caller, form(caller, duty, new Submitted(new MultivaluedHashMap<>())), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  @Path("{duty}")
  public Response done(
      @PathParam("duty") String duty,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    DutyForm form = form(caller, duty, said);
    List<FieldError> wrong = TermsFields.wrong(said);
    return wrong.isEmpty()
        ? OutcomePage.of(
            casework.duties().done(caller.who(), form.command(), TermsFields.terms(said)),
            done -> Pages.goTo(back(caller, done), Done.RECORDED),
            (status, reasons) ->
                show(status, caller, form, reasons.stream().map(form::wrong).toList()))
        : show(422, caller, form, wrong);
  }

  @GET
  @Path("{duty}/{place: \\d{1,9}}/back")
  public Response check(
      @PathParam("duty") String duty,
      @PathParam("place") long place,
      @Context SecurityContext security) {
    return check(200, callers.enter(partnership, security), duty, place, List.of());
  }

  @POST
  @Path("{duty}/{place: \\d{1,9}}/back")
  public Response takeBack(
      @PathParam("duty") String duty,
      @PathParam("place") long place,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return OutcomePage.of(
        casework
            .duties()
            .takenBack(
                caller.who(),
                new Command.TakeBackDuty(duty, place),
                TermsFields.terms(new Submitted(sent))),
        view -> Pages.goTo(back(caller, view), Done.TAKEN_BACK),
        (status, reasons) ->
            check(
                status,
                caller,
                duty,
                place,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, Caller caller, DutyForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "meetings/bodies/done.vm",
        below(caller, "Record that it was done").failing(!wrong.isEmpty()),
        form.page(wrong));
  }

  private DutyForm form(Caller caller, String duty, Submitted said) {
    BodyView view = view(caller, duty);
    return new DutyForm(
        view.duty(duty).orElseThrow(NotFoundException::new),
        BodyPage.name(view),
        DutyPanel.address(caller, duty),
        back(caller, view),
        said);
  }

  private Response check(
      int status, Caller caller, String duty, long place, List<FieldError> wrong) {
    BodyView view = view(caller, duty);
    DutyPanel panel =
        DutyPanel.of(
            view.duty(duty).orElseThrow(NotFoundException::new), view, caller, now.instant());
    String action = DutyPanel.address(caller, duty) + Addresses.of(Long.toString(place), "back");
    DutyPanel.Line line =
        panel.done().stream()
            .filter(l -> l.href().equals(action))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "meetings/bodies/back.vm",
        below(caller, "Take an entry back").failing(!wrong.isEmpty()),
        new TakeBackPage(
            BodyPage.name(view),
            panel.name(),
            line,
            action,
            back(caller, view),
            UUID.randomUUID().toString(),
            ErrorSummary.of(wrong)));
  }

  private BodyView view(Caller caller, String duty) {
    return view(casework, caller, duty);
  }

  static BodyView view(Casework casework, Caller caller, String duty) {
    StandingDuty its = caller.framework().duties().get(duty);
    if (its == null) {
      throw new NotFoundException();
    }
    return casework
        .duties()
        .of(caller.who(), its.body().orElse(""))
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Returns the URL to go back to: the body's page, or the duty list for a duty that belongs to no
   * body.
   */
  static String back(Caller caller, BodyView view) {
    return view.body().isEmpty() ? list(caller) : BodyPage.address(caller, view.body());
  }

  private static String list(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "duties");
  }

  static Page below(Caller caller, String title) {
    return BodyPage.frame(caller, title)
        .under(
            Link.to("Meetings", Addresses.of("p", caller.who().partnership().value(), "meetings")),
            Link.to("Standing duties", list(caller)));
  }
}
