package org.candour.web.reporting.board;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * Asks for the paper's format and any text from the chair. The form goes to {@link
 * ChairTextDownload}.
 */
@Path("p/{partnership}/overview/paper")
@Controller
@RequestScoped
public class ChairTextController extends AbstractController {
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
  @Heavy
  public Response refused(FormData data) {
    FormFlow flow = flow();
    return flow.submit(
        data,
        options -> boardOverviewService.paperWith(user(), data.text(TEXT.name())),
        paper -> flow.show(data));
  }

  private FormFlow flow() {
    Caller caller = caller();
    boolean takesText =
        boardOverviewService.takesChairText(caller.user()).orElseThrow(NotFoundException::new);
    String overview = Urls.of("p", partnership, "overview");
    return FormFlow.of(
            form ->
                new FormPage(
                    "board/paper.vm",
                    Page.of(caller, MenuSection.OVERVIEW, "Download the board paper")
                        .withBreadcrumbs(Link.to("Overview", overview)),
                    new View(overview + "/paper/download", takesText)))
        .controls(TEXT);
  }
}
