package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.comparison.Years;
import org.candour.domain.journal.Provenance;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ReviewSummary;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.ScrutineerMenu;

/**
 * Lists the reviews that the comparison counted in one partnership and that the reader may open.
 */
@Path("p/{partnership}/scrutiny/decisions")
@Controller
@RequestScoped
public class DecisionsController extends AbstractController {

  @Inject ComparisonService comparisonService;
  @Inject PageClock clock;

  /** View model of the list. */
  public record Decisions(String heading, boolean complete, List<Row> rows) {}

  public record Row(Link review, String received, String outcome, String timing) {}

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response list(
      @QueryParam("received") @DefaultValue("") String received,
      @QueryParam("years") @DefaultValue("") String years,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("show") @DefaultValue("") String show) {
    Caller caller = caller();
    LocalDate today = LondonTime.dayOf(clock.instant());
    Years period = Years.parse(received, years, today).orElse(Years.standard(today));
    Optional<Comparison> comparison = comparisonService.compare(caller.user(), period, type);
    if (!caller.scrutinises()) {
      throw new NotFoundException();
    }
    Optional<PartnershipFigures> figures = comparison.map(found -> found.partnerships().get(0));
    boolean late = show.equals("late");
    Decisions page =
        new Decisions(
            (late ? "Late decisions" : "Reviews counted") + ", " + period.label(),
            figures.map(found -> found.exact() && !found.leavesOut()).orElse(true),
            figures.stream()
                .flatMap(found -> found.openable().stream())
                .filter(
                    review ->
                        !late
                            || (review.decision().isPresent()
                                && PartnershipFigures.onTime(review).equals(Optional.of(false))))
                .map(review -> row(caller, review))
                .toList());
    return PageResponses.show(
        "scrutiny/decisions.vm",
        WorkspaceUrls.page(caller, page.heading(), Link.to("Compare", ScrutineerMenu.COMPARE)),
        page);
  }

  private static Row row(Caller caller, ReviewSummary review) {
    return new Row(
        Link.to(
            review.reference() + (review.imported() ? " (imported)" : ""),
            review.imported() && !caller.canReadHistory()
                ? ""
                : WorkspaceUrls.base(caller) + "/" + review.path()),
        LondonTime.format(review.received()),
        review
            .decision()
            .map(made -> made.label() + (made.doneOutside() ? ". " + Provenance.LABEL : ""))
            .orElse("Awaiting a decision"),
        review
            .limit()
            .flatMap(
                limit ->
                    limit
                        .met()
                        .map(
                            met ->
                                (met.day().isAfter(limit.due()) ? "Late: " : "On time: ")
                                    + met.used()
                                    + " of "
                                    + limit.length()))
            .orElse("Not measured"));
  }
}
