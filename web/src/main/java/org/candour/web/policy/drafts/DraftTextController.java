package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.PolicyImportResult;
import org.candour.application.policy.VersionService;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.DraftRevisionToken;
import org.candour.web.policy.drafts.DraftTextPage.Conflict;

/** Edits the draft as YAML text: the policy, one section of it, or its examples. */
@Path("p/{partnership}/policy/draft/text")
public class DraftTextController extends AbstractPageController {
  /** The body size limit: URL encoding can triple a text of a million characters. */
  private static final int MAX_BODY_BYTES = 3 * 1024 * 1024 + 64 * 1024;

  @Inject DraftService draftService;
  @Inject VersionService versionService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show(
      @QueryParam("what") @DefaultValue(DraftTextSelector.POLICY) String kind,
      @QueryParam("part") @DefaultValue("") String part) {
    Caller caller = caller();
    DraftView draft = open(caller);
    DraftTextSelector selector = new DraftTextSelector(kind, part);
    String text = found(selector.of(draft.policy()));
    return flow(caller, selector, draft.draft().revision(), text, Conflict.NONE).show();
  }

  /** Saves text from the form field, or from an uploaded file in any supported encoding. */
  @POST
  @AcceptsFileUpload
  @MaxBodySize(MAX_BODY_BYTES)
  @RateLimited(RateLimit.POLICY)
  public Response save(FormData formData) {
    Caller caller = caller();
    DraftView draft = open(caller);

    if (!formData.is("by", UploadedPolicyText.FIELD)) {
      return write(caller, draft, formData, formData.verbatim("text"));
    }
    UploadedPolicyText file = UploadedPolicyText.of(UploadedFormFile.of(request), draft.draft());
    DraftTextSelector selector = selector(formData);
    String current = found(selector.of(draft.policy()));
    if (!file.errors().isEmpty()) {
      return flow(caller, selector, draft.draft().revision(), current, Conflict.NONE)
          .reject(formData, file.errors());
    }
    if (file.revision().isPresent()) {
      FormData asDownloaded = formData.with("revision", file.revision().get().toString());
      return save(caller, draft, asDownloaded, file.text());
    }
    return saveInferringBase(
        caller,
        draft,
        formData,
        file.text(),
        draftService.mergeImport(caller.user(), draft, applyText(formData, file.text())));
  }

  /** Saves the text, unless an outdated text was pasted over the one that the form showed. */
  private Response write(Caller caller, DraftView draft, FormData formData, String written) {
    if (formData.is(DraftTextPage.ASKED, "yes")) {
      return save(caller, draft, formData, written);
    }
    Function<PolicyText, Optional<PolicyText>> edit = applyText(formData, written);
    Optional<PolicyImportResult> old =
        formData.is(DraftTextPage.KEEPS, UploadedPolicyText.FIELD)
            ? Optional.of(draftService.mergeImport(caller.user(), draft, edit))
            : draftService.mergeImport(caller.user(), draft, shownRevision(draft, formData), edit);
    return old.map(result -> saveInferringBase(caller, draft, formData, written, result))
        .orElseGet(() -> save(caller, draft, formData, written));
  }

  private static DraftTextSelector selector(FormData formData) {
    return new DraftTextSelector(formData.text("what"), formData.text("part"));
  }

  /** Returns a function that puts the submitted text into a policy. */
  private static Function<PolicyText, Optional<PolicyText>> applyText(
      FormData formData, String written) {
    DraftTextSelector selector = selector(formData);
    return policyText ->
        selector
            .of(policyText)
            .map(
                old ->
                    selector.replaceIn(
                        DraftTextSelector.restoreLineEndings(written, old), policyText));
  }

  /** Returns the revision that the form showed. */
  private static int shownRevision(DraftView draft, FormData formData) {
    return formData.text("revision").isEmpty()
        ? draft.draft().revision()
        : DraftRevisionToken.parse(formData.text("revision"), draft.draft());
  }

  /**
   * Handles a text whose base revision can only be inferred from its content, so that later edits
   * by others are not silently lost.
   */
  private Response saveInferringBase(
      Caller caller, DraftView draft, FormData formData, String written, PolicyImportResult old) {
    DraftTextSelector selector = selector(formData);
    int newest = draft.draft().revision();
    List<MergeConflictView> missingChanges =
        old.older() && !old.needsConfirmation() && formData.text(DraftTextPage.KEEPS).isEmpty()
            ? missingChanges(draft, formData, written, old)
            : List.of();
    if (!missingChanges.isEmpty()) {
      Conflict conflict =
          Conflict.missing(missingChanges, formData.is("by", UploadedPolicyText.FIELD));
      return flow(caller, selector, newest, written, conflict).conflict(formData, List.of());
    }
    if (!old.needsConfirmation()) {
      return save(
          caller,
          formData,
          new Submission(draft.draft(), selector, newest, written, old.policy()),
          old.older() ? FlashMessage.KEPT_BOTH : FlashMessage.DRAFTED);
    }
    String text = selector.whole().of(old.policy()).orElse("");
    List<MergeConflictView> undone = MergeConflictView.revertedBy(old, draft);
    return flow(caller, selector.whole(), newest, text, Conflict.outdated(undone))
        .conflict(formData, List.of());
  }

  /**
   * Returns the changes by others that the submitted text lacks, with the wording of both the draft
   * and the text.
   */
  private List<MergeConflictView> missingChanges(
      DraftView draft, FormData formData, String written, PolicyImportResult old) {
    return applyText(formData, written).apply(draft.policy()).stream()
        .flatMap(alone -> versionService.between(alone, old.policy()).stream())
        .map(
            changedSentence ->
                new MergeConflictView(
                    changedSentence.chapter(), changedSentence.is(), changedSentence.was()))
        .toList();
  }

  /**
   * A submitted edit.
   *
   * @param seen the revision that it was based on
   * @param text the text as submitted
   * @param edited the policy with the edit applied
   */
  private record Submission(
      DraftRow draft, DraftTextSelector selector, int seen, String text, PolicyText edited) {
    PolicyDraftCommand.ReviseDraft command() {
      return new PolicyDraftCommand.ReviseDraft(draft.id(), seen, edited.text(), edited.examples());
    }
  }

  private Response save(Caller caller, DraftView draft, FormData formData, String written) {
    DraftTextSelector selector = selector(formData);
    int seen = shownRevision(draft, formData);
    PolicyText old = found(draftService.text(caller.user(), draft.draft().id(), seen));
    String text = DraftTextSelector.restoreLineEndings(written, found(selector.of(old)));
    return save(
        caller,
        formData,
        new Submission(draft.draft(), selector, seen, text, selector.replaceIn(text, old)),
        FlashMessage.DRAFTED);
  }

  private Response save(Caller caller, FormData data, Submission edit, FlashMessage message) {
    return flow(caller, edit.selector(), edit.seen(), edit.text(), Conflict.NONE)
        .submit(
            data,
            options -> draftService.execute(user(), edit.command(), options),
            draft -> redirectAfterSave(caller, edit.selector(), draft.policy(), message),
            draft -> showConflict(caller, data, edit.selector().whole(), draft));
  }

  /** Returns to the editor if the saved text has errors. */
  private static Response redirectAfterSave(
      Caller caller, DraftTextSelector selector, PolicyText saved, FlashMessage message) {
    boolean valid =
        DraftTextPage.frameworkErrors(caller, selector.examples(), saved.text(), saved.examples())
            .isEmpty();
    return valid
        ? PageResponses.redirectTo(PolicyUrls.draft(caller), message)
        : PageResponses.redirectTo(PolicyUrls.draft(caller) + "/text?what=" + selector.kind());
  }

  private Response showConflict(
      Caller caller, FormData data, DraftTextSelector selector, DraftView merged) {
    int newest = merged.draft().revision();
    String newestText =
        draftService.text(user(), merged.draft().id(), newest).map(PolicyText::text).orElse("");
    Conflict conflict = Conflict.sameSection(MergeConflictView.all(merged, newestText));
    return flow(caller, selector, newest, selector.of(merged.policy()).orElse(""), conflict)
        .conflict(data, List.of());
  }

  /** Loads the draft for users who may edit it. Others get 404 and can only compare versions. */
  private DraftView open(Caller caller) {
    require(caller.canEditPolicy());
    return found(draftService.open(user()));
  }

  private FormFlow flow(
      Caller caller, DraftTextSelector selector, int revision, String text, Conflict conflict) {
    return FormFlow.of(form -> page(caller, selector, revision, text, conflict)).refusalsAt("text");
  }

  private FormPage page(
      Caller caller, DraftTextSelector selector, int revision, String text, Conflict conflict) {
    DraftView draft = open(caller);
    DraftTextPage view =
        DraftTextPage.of(
            caller,
            selector,
            DraftRevisionToken.of(draft.draft(), revision),
            text,
            draft.policy().text(),
            DraftTextSelector.parts(draft.policy()),
            conflict);
    boolean failing = conflict.exists() || !view.frameworkErrors().isEmpty();
    return new FormPage(
        "policy/drafts/text.vm",
        PolicyUrls.belowDraft(caller, "Edit the draft as text").failing(failing),
        view);
  }
}
