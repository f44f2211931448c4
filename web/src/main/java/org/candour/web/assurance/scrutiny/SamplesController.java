package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPage;
import org.jspecify.annotations.Nullable;

/**
 * Audit samples of a partnership's cases. The scrutineer draws them, the business unit can view
 * them, and other users get 404.
 */
@Path("p/{partnership}/scrutiny/samples")
@Controller
@RequestScoped
public class SamplesController extends AbstractController {
  @Inject ScrutinyService scrutinyService;
  @Inject ScrutinyAuditService audits;
  @Inject PageClock clock;

  /** The list is part of Audits. */
  @GET
  public Response list() {
    require(scrutinyService.samples(user()).isPresent());
    return PageResponses.redirectTo(WorkspaceUrls.audits(caller()) + "#samples");
  }

  @POST
  @RateLimited(RateLimit.COMPARISON)
  public Response draw(FormData formData) {
    Caller caller = caller();
    SampleForm sample = new SampleForm(caller.framework());
    return sample
        .flow(form -> page(caller))
        .submit(
            formData,
            options -> scrutinyService.draw(user(), sample.command(formData), options),
            drawn ->
                PageResponses.redirectTo(
                    ScrutinyUrls.sample(caller, drawn.row().sequence()), FlashMessage.DRAWN));
  }

  /** Shows one sample and the result of redrawing it. */
  @GET
  @Path("{place: \\d{1,9}}")
  @RateLimited(RateLimit.COMPARISON)
  public Response showSample(
      @PathParam("place") long sequence, @QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    SampleView view =
        scrutinyService.sample(caller.user(), sequence).orElseThrow(NotFoundException::new);
    SamplePage page = SamplePage.of(view, caller);
    return PageResponses.show(
        "scrutiny/sample.vm",
        ScrutinyUrls.page(caller, page.title())
            .withBreadcrumbs(
                Link.to("Scrutiny", ScrutinyUrls.reviews(caller)),
                Link.to("Audits", WorkspaceUrls.audits(caller)))
            .withBanner(FlashMessage.textFor(done)),
        page);
  }

  private FormPage page(Caller caller) {
    List<SampleView.Row> rows = scrutinyService.samples(user()).orElseThrow(NotFoundException::new);
    return ScrutinyAuditListPage.inPartnership(
        audits.workspace(caller.user()).orElseThrow(NotFoundException::new),
        Optional.of(rows),
        LondonTime.dayOf(clock.instant()));
  }
}
