package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.NextTask;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.people.InvitationLinkPage;

/** A request about one agency's return, below that return's address. */
public abstract class AbstractReturnController extends AbstractController {
  /** The path of a return. */
  static final String PATH = "p/{partnership}/cases/{reference}/returns/{review}/{step}/{agency}";

  @Inject NextTask nextTask;
  @Inject ReturnRequestService changes;
  @Inject ReturnsTab tab;

  /** Returns the return, or responds 404 if the user does not know of it. */
  AgencyReturn find(CaseView view) {
    return found(AgencyReturn.find(view.assessment(), review, step, agency));
  }

  /** Runs one of the business unit's commands, and returns to the Returns tab. */
  Response submitForUnit(
      CaseView view,
      FormFlow flow,
      FormData data,
      Supplier<ReturnChangeCommand> command,
      FlashMessage message) {
    return nextTask.after(
        user(),
        reference,
        () ->
            flow.submit(
                data,
                options -> changes.change(user(), reference, command.get(), options),
                named ->
                    named
                        .map(this::confirm)
                        .orElseGet(() -> PageResponses.redirectTo(ReturnUrls.tab(view), message))));
  }

  /** Answers with the page rather than a redirect, because an invitation link is not stored. */
  private Response confirm(ReturnRequestService.NamedContact contact) {
    return tab.confirm(
        user(),
        reference,
        RequestConfirmation.of(
            contact,
            contact.link().stream().map(link -> InvitationLinkPage.of(link, request)).toList()));
  }
}
