package org.candour.web.policy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.domain.rule.Reason;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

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

    String home = Urls.inPartnership(caller, "policy", "draft");

    // The reasons are the text of the page, which has no fields and no error summary.
    List<Reason> refusal = new ArrayList<>();
    FormFlow flow =
        flow(caller, () -> refused(refusal, home))
            .refusals(
                reasons -> {
                  refusal.addAll(reasons);
                  return List.of();
                });
    return flow.submit(
        formData,
        options -> draftService.execute(caller.user(), command, options),
        undone ->
            newest(undone) == before
                ? flow(caller, () -> nothingToUndo(home)).reject(formData, List.of())
                : done.apply(undone),
        current ->
            flow(caller, () -> conflictPage(caller, current, revision, home))
                .conflict(formData, List.of()));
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

  private static FormFlow flow(Caller caller, Supplier<UndoPage> explanation) {
    return FormFlow.of(
        form -> {
          UndoPage page = explanation.get();
          return new FormPage(
              "policy/undo.vm",
              Page.of(caller, MenuSection.POLICY, page.title())
                  .withBreadcrumbs(Link.to("Draft", page.draft())),
              page);
        });
  }
}
