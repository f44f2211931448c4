package org.candour.web.reporting.board;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import org.candour.application.common.command.Outcome;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/** Downloads the board paper with the chair's text. */
@Path("p/{partnership}/overview/paper/download")
public class ChairTextDownload extends AbstractController {
  @Inject BoardOverviewService boardOverviewService;

  /** Where a user lands who signed in again after sending the form. */
  @GET
  public Response start() {
    return PageResponses.redirectTo(formUrl());
  }

  /** A refused text is posted on to its form, which shows it with the reason. */
  @POST
  @RateLimited(RateLimit.EXPORT)
  public Response download(FormData data) {

    URI form = URI.create(formUrl());
    if (boardOverviewService.paperWith(user(), data.text(BoardOverviewService.CHAIR_TEXT))
        instanceof Outcome.Done<GeneratedPaper> done) {
      return data.is("format", "word")
          ? DownloadResponses.word(done.result())
          : DownloadResponses.pdf(done.result());
    }
    return Response.temporaryRedirect(form).build();
  }

  private String formUrl() {
    require(boardOverviewService.takesChairText(caller().user()).isPresent());
    return Urls.of("p", partnership, "overview", "paper");
  }
}
