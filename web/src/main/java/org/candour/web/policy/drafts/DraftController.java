package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.DraftUndoHandler;

/** The draft's overview page: what has changed, what to do next, or how to start a draft. */
@Path("p/{partnership}/policy/draft")
public class DraftController extends AbstractPageController {
  @Inject DraftService draftService;
  @Inject VersionService versionService;

  @Inject DraftUndoHandler undo;

  @GET
  public Response show() {
    return flow(caller(), List.of()).show(new FormData(query()));
  }

  @POST
  public Response send(FormData formData) {
    Caller caller = caller();
    if (startsAtSection(formData)
        && caller.canEditPolicy()
        && draftService.open(user()).isPresent()) {
      return redirectToSection(caller, formData);
    }
    if (formData.is("do", "undo")) {
      return undo.undo(
          caller,
          formData.text("draft"),
          number(formData.text("revision")).orElse(0),
          0,
          formData,
          view -> PageResponses.redirectTo(PolicyUrls.draft(caller), FlashMessage.DRAFTED));
    }
    PolicyDraftCommand command = command(formData);
    return flow(caller, List.of())
        .submit(
            formData,
            options -> execute(caller, command, options),
            draft -> respond(caller, formData, draft),
            conflicted -> respond(caller, formData, conflicted));
  }

  private Outcome<DraftView> execute(
      Caller caller, PolicyDraftCommand command, CommandOptions options) {
    Outcome<DraftView> outcome = draftService.execute(user(), command, options);
    if (command instanceof PolicyDraftCommand.DeleteDrafts && outcome instanceof Outcome.NotFound) {
      // Already discarded, by another user or by a double submission.
      throw PageResponses.redirection(PolicyUrls.aside(caller));
    }
    return outcome;
  }

  private Response respond(Caller caller, FormData data, DraftView draft) {
    if (!draft.conflicts().isEmpty()) {
      return flow(caller, MergeConflictView.all(draft, updateTargetText(caller)))
          .conflict(data, List.of());
    }
    if (data.is("do", "throw-away")) {
      return PageResponses.redirectTo(PolicyUrls.aside(caller), FlashMessage.THROWN_AWAY);
    }
    return startsAtSection(data)
        ? redirectToSection(caller, data)
        : PageResponses.redirectTo(PolicyUrls.draft(caller), FlashMessage.DRAFTED);
  }

  private static boolean startsAtSection(FormData data) {
    return data.is("do", "begin") && !data.text("at").isEmpty();
  }

  private static Response redirectToSection(Caller caller, FormData data) {
    return PageResponses.redirectTo(PolicyUrls.part(caller, data.text("at"), data.text("rule")));
  }

  /** Returns the text of the version that the draft would be updated to. */
  private String updateTargetText(Caller caller) {
    return draftService
        .open(caller.user())
        .flatMap(DraftView::following)
        .flatMap(version -> versionService.find(caller.user(), version))
        .flatMap(VersionView::policy)
        .map(PolicyText::text)
        .orElse("");
  }

  private static PolicyDraftCommand command(FormData formData) {
    String draft = formData.text("draft");
    return switch (formData.text("do")) {
      case "begin" ->
          new PolicyDraftCommand.BeginDraft(number(formData.text("version")), Optional.empty());
      case "begin-update" ->
          new PolicyDraftCommand.BeginWithBundledVersion(
              number(formData.text("bundled")).orElse(0));
      case "aside" -> new PolicyDraftCommand.ShelveDraft(draft);
      case "throw-away" ->
          new PolicyDraftCommand.DeleteDrafts(
              formData.all("draft").stream()
                  .distinct()
                  .collect(
                      Collectors.toMap(
                          id -> id, id -> number(formData.text("seen-" + id)).orElse(0))));
      case "take-up" -> new PolicyDraftCommand.ResumeDraft(draft);
      case "update" -> update(draft, formData);
      default -> throw new NotFoundException();
    };
  }

  private static PolicyDraftCommand update(String draft, FormData formData) {
    Optional<Boolean> keeps =
        Optional.of(formData.text("keeps"))
            .filter(text -> !text.isEmpty())
            .map(text -> text.equals("ours"));
    return number(formData.text("to"))
        .<PolicyDraftCommand>map(
            version -> new PolicyDraftCommand.UpdateDraftTo(draft, keeps, version))
        .orElseGet(() -> new PolicyDraftCommand.UpdateDraft(draft, keeps));
  }

  private static Optional<Integer> number(String text) {
    return Optional.of(text).filter(digits -> digits.matches("[0-9]{1,6}")).map(Integer::valueOf);
  }

  private FormFlow flow(Caller caller, List<MergeConflictView> conflicts) {
    return FormFlow.of(form -> page(caller, conflicts));
  }

  private FormPage page(Caller caller, List<MergeConflictView> conflicts) {
    require(draftService.canSeeDrafts(user()));
    return new FormPage(
        "policy/drafts/draft.vm",
        PolicyUrls.page(caller, "Draft of your policy"),
        DraftPage.of(
            caller,
            draftService.open(user()),
            draftService.all(user()),
            versionService.all(user()),
            conflicts));
  }
}
