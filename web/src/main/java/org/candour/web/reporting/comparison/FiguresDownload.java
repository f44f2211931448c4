package org.candour.web.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reporting.comparison.ScrutinyConcern;
import org.candour.application.reporting.comparison.ScrutinyStatisticsService;
import org.candour.domain.time.LondonTime;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageClock;

/**
 * Downloads a partnership's figures for a year as a spreadsheet. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/spreadsheets/figures")
@RequestScoped
public class FiguresDownload extends AbstractController {
  @Inject ScrutinyStatisticsService scrutiny;
  @Inject PageClock clock;

  /** Returns the spreadsheet to the scrutineer or the business unit. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response figures(
      @QueryParam("received") @DefaultValue("") String received,
      @QueryParam("show") @DefaultValue("") String show) {
    return scrutiny
        .spreadsheet(
            caller().user(),
            ReportingPeriodChoice.of(received, LondonTime.dayOf(clock.instant())).period(),
            ScrutinyConcern.of(show))
        .map(DownloadResponses::workbook)
        .orElseThrow(NotFoundException::new);
  }
}
