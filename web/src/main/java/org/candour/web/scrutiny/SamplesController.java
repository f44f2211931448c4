package org.candour.web.scrutiny;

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
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.casework.scrutiny.SampleView;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.time.Civil;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * Audit samples of a partnership's cases. The scrutineer draws them, the business unit can view
 * them, and other users get 404.
 */
@Path("p/{partnership}/scrutiny/samples")
@Controller
@RequestScoped
public class SamplesController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response list(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, form(caller, Submitted.nothing(), true), List.of());
  }

  @POST
  @Paced(Pace.COMPARISON)
  public Response draw(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    SampleForm form = form(caller, said, false);
    if (!form.wrong().isEmpty()) {
      return show(422, form, form.wrong());
    }
    return OutcomePage.of(
        casework.scrutiny().draw(caller.who(), form.command(), TermsFields.terms(said)),
        drawn -> Pages.goTo(ScrutinyAddress.sample(caller, drawn.row().place()), Done.DRAWN),
        (status, reasons) -> show(status, form, reasons.stream().map(form::wrong).toList()));
  }

  /** Shows one sample and the result of redrawing it. */
  @GET
  @Path("{place: \\d{1,9}}")
  @Paced(Pace.COMPARISON)
  public Response one(
      @PathParam("place") long place,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    SampleView view =
        casework.scrutiny().sample(caller.who(), place).orElseThrow(NotFoundException::new);
    SamplePage page = SamplePage.of(view, caller);
    return pages.show(
        "scrutiny/sample.vm",
        ScrutinyAddress.page(caller, page.title())
            .under(
                Link.to("Scrutiny", ScrutinyAddress.reviews(caller)),
                Link.to("Samples for audits", ScrutinyAddress.samples(caller)))
            .saying(Done.words(done)),
        page);
  }

  private SampleForm form(Caller caller, Submitted said, boolean begun) {
    return new SampleForm(caller, said, Civil.dayOf(now.instant()), begun);
  }

  private Response show(int status, SampleForm form, List<FieldError> wrong) {
    Caller caller = form.caller();
    List<SampleView.Row> rows =
        casework.scrutiny().samples(caller.who()).orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "scrutiny/samples.vm",
        ScrutinyAddress.page(caller, "Samples for audits").failing(!wrong.isEmpty()),
        SamplesPage.of(rows, form, wrong));
  }
}
