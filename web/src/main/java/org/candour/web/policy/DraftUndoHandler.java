package org.candour.web.policy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.domain.rule.Reason;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Undoes a change to the draft, asking first if the same sections have been changed since. */
@ApplicationScoped
public class DraftUndoHandler {
  @Inject DraftService draftService;

  /**
   * Handles a form that undoes one revision.
   *
   * @param upTo the newest revision, if later changes are to be undone too; otherwise 0
   * @param done builds the response after a successful undo
   */
  public Response undo(
      Caller caller,
      String draft,
      int revision,
      int upTo,
      FormData formData,
      Function<DraftView, Response> done) {
    int before = draftService.draft(caller.user(), draft).map(DraftUndoHandler::newest).orElse(0);
    PolicyDraftCommand command =
        upTo > 0
            ? new PolicyDraftCommand.UndoUpTo(draft, revision, upTo)
            : new PolicyDraftCommand.UndoRevision(draft, revision);
    Outcome<DraftView> outcome =
        draftService.execute(caller.user(), command, CommandOptionFields.options(formData));
    String home = Urls.of("p", caller.user().partnership().value(), "policy", "draft");
    if (outcome instanceof Outcome.Changed<DraftView> since) {
      return show(409, caller, conflictPage(caller, since.current(), revision, home));
    }
    return OutcomePage.of(
        outcome,
        view -> newest(view) == before ? show(422, caller, nothingToUndo(home)) : done.apply(view),
        (status, reasons) -> show(status, caller, refused(reasons, home)));
  }

  private static int newest(DraftView draft) {
    return draft.draft().revision();
  }

  private UndoPage conflictPage(Caller caller, DraftView view, int revision, String home) {
    return UndoPage.conflict(
        view,
        revision,
        caller.user().person(),
        home,
        number ->
            draftService
                .text(caller.user(), view.draft().id(), number)
                .orElseThrow(NotFoundException::new));
  }

  private static UndoPage nothingToUndo(String home) {
    return UndoPage.refused(
        "There is nothing to undo", List.of("This change is no longer in the draft."), home);
  }

  private static UndoPage refused(List<Reason> reasons, String home) {
    return UndoPage.refused(
        "This change could not be undone",
        reasons.stream()
            .map(reason -> reason.message() + reason.remedy().map(r -> " " + r).orElse(""))
            .toList(),
        home);
  }

  private Response show(int status, Caller caller, UndoPage page) {
    return PageResponses.show(
        status,
        "policy/undo.vm",
        Page.of(caller, MenuSection.POLICY, page.title())
            .withBreadcrumbs(Link.to("Draft", page.draft())),
        page);
  }
}
