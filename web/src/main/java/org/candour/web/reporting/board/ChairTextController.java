package org.candour.web.reporting.board;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * Asks for the paper's format and any text from the chair. The form goes to {@link
 * ChairTextDownload}.
 */
@Path("p/{partnership}/overview/paper")
public class ChairTextController extends AbstractPageController {
  static final Control<String> TEXT =
      Control.narrative(BoardOverviewService.CHAIR_TEXT, "The chair’s text");

  /** Only the chair and the business unit are asked for a text. */
  public record View(String action, boolean takesText) {}

  @Inject BoardOverviewService boardOverviewService;

  @GET
  public Response show() {
    return flow().show();
  }

  /** Shows why the download refused a text. */
  @POST
  @RateLimited(RateLimit.EXPORT)
  public Response refused(FormData data) {
    FormFlow flow = flow();
    return flow.submit(
        data,
        options -> boardOverviewService.paperWith(user(), data.text(TEXT.name())),
        paper -> flow.show(data));
  }

  private FormFlow flow() {
    Caller caller = caller();
    boolean takesText = found(boardOverviewService.takesChairText(caller.user()));
    String overview = Urls.of("p", partnership, "overview");
    return FormFlow.of(
            "board/paper.vm",
            Page.of(caller, MenuSection.OVERVIEW, "Download the board paper")
                .withBreadcrumbs(Link.to("Overview", overview)),
            form -> new View(overview + "/paper/download", takesText))
        .controls(TEXT);
  }
}
