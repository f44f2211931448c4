package org.candour.web.meetings;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** The Meetings tab of a case. */
@Path("p/{partnership}/cases/{reference}/meetings")
public class CaseMeetingsController extends AbstractPageController {
  @Inject PackService packs;

  @GET
  public Response show() {
    CaseView view = openCase();
    Caller caller = view.caller();
    if (!view.toDeclare().isEmpty()) {
      return DeclarationLinks.redirect(view, CaseHeader.url(view) + "/meetings");
    }
    return PageResponses.show(
        "meetings/case.vm",
        CaseHeader.subpage(view, view.title() + ": meetings"),
        CaseMeetingsPage.of(
            view,
            link ->
                packs.status(
                    caller.user(), new PackTarget.OfMeeting(link.body(), link.meeting()))));
  }
}
