package org.candour.web.cases.links;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.links.CaseLinkService;
import org.candour.application.cases.links.LinkedCase;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.domain.form.Option;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Lists the cases that are linked to a case, and links or unlinks one. */
@Path("p/{partnership}/cases/{reference}/links")
public class CaseLinksController extends AbstractPageController {
  @Inject CaseLinkService caseLinkService;

  /** View model of the page. It has no reasons if no more links can be made. */
  public record View(CaseHeader head, List<LinkedCaseLine> linked, List<Option> reasons) {}

  @GET
  public Response show() {
    CaseLinkService.Links links = open();
    CaseView view = links.view();
    return view.toDeclare().isEmpty()
        ? flow(links).show()
        : CaseHeader.redirectToDeclarations(view);
  }

  @POST
  public Response send(FormData data) {
    CaseLinkService.Links links = open();
    String here = CaseHeader.url(links.view().caller(), links.view().reference()) + "/links";
    String unlink = data.text("unlink");
    if (!unlink.isEmpty()) {
      return flow(links)
          .submit(
              data,
              options ->
                  caseLinkService.execute(
                      user(), reference, new CaseLinkCommand.UnlinkCase(unlink), options),
              here,
              FlashMessage.CASES_UNLINKED);
    }
    return flow(links)
        .controls(CaseLinkControls.REFERENCE, CaseLinkControls.REASON)
        .submit(
            data,
            options ->
                caseLinkService.execute(
                    user(),
                    reference,
                    new CaseLinkCommand.LinkCase(
                        CaseLinkControls.REFERENCE.get(data), CaseLinkControls.REASON.get(data)),
                    options),
            here,
            FlashMessage.CASES_LINKED);
  }

  private CaseLinkService.Links open() {
    return found(caseLinkService.view(user(), reference));
  }

  private static FormFlow flow(CaseLinkService.Links links) {
    CaseView view = links.view();
    require(LinkedCase.canUnlink(view));
    return FormFlow.of(
        "cases/links.vm",
        CaseHeader.subpage(view, "Related cases"),
        form ->
            new View(
                CaseHeader.of(view, "/links"),
                LinkedCaseLine.all(links.cases(), view.caller()),
                LinkedCase.canLink(view) ? CaseLinkControls.reasons(view.caller()) : List.of()));
  }
}
