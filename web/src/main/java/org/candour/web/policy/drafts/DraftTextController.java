package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.Outcome;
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
import org.candour.web.common.AbstractController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.policy.DraftRevisionToken;

/** Edits the draft as YAML text: the policy, one section of it, or its examples. */
@Path("p/{partnership}/policy/draft/text")
@Controller
@RequestScoped
public class DraftTextController extends AbstractController {
  /** The body size limit: URL encoding can triple a text of a million characters. */
  private static final int MAX_BODY_BYTES = 3 * 1024 * 1024 + 64 * 1024;

  @Inject DraftService draftService;
  @Inject VersionService versionService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show(
      @QueryParam("what") @DefaultValue(DraftTextSelector.POLICY) String what,
      @QueryParam("part") @DefaultValue("") String part) {
    Caller caller = caller();
    DraftView draft = open(caller);
    DraftTextSelector text = new DraftTextSelector(what, part);
    return show(
        200,
        caller,
        text,
        draft.draft().revision(),
        text.of(draft.policy()).orElseThrow(NotFoundException::new),
        List.of(),
        List.of());
  }

  /** Saves text from the form field, or from an uploaded file in any supported encoding. */
  @POST
  @AcceptsFileUpload
  @MaxBodySize(MAX_BODY_BYTES)
  @RateLimited(RateLimit.POLICY)
  public Response save(MultivaluedMap<String, String> sent, @Context HttpServletRequest http) {
    Caller caller = caller();
    DraftView draft = open(caller);
    FormData formData = new FormData(sent);
    if (!formData.is("by", UploadedPolicyText.FIELD)) {
      return write(caller, draft, formData, formData.verbatim("text"));
    }
    UploadedPolicyText file = UploadedPolicyText.of(UploadedFormFile.of(http), draft.draft());
    DraftTextSelector selector = selector(formData);
    String now = selector.of(draft.policy()).orElseThrow(NotFoundException::new);
    if (!file.errors().isEmpty()) {
      return show(422, caller, selector, draft.draft().revision(), now, List.of(), file.errors());
    }
    if (file.revision().isPresent()) {
      sent.putSingle("revision", Integer.toString(file.revision().get()));
      return save(caller, draft, formData, file.text());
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
    Function<PolicyText, Optional<PolicyText>> made = applyText(formData, written);
    Optional<PolicyImportResult> old =
        formData.is(DraftTextPage.ASKED, "yes")
            ? Optional.empty()
            : formData.is(DraftTextPage.KEEPS, UploadedPolicyText.FIELD)
                ? Optional.of(draftService.mergeImport(caller.user(), draft, made))
                : draftService.mergeImport(
                    caller.user(), draft, shownRevision(draft, formData), made);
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
        old.older() && !old.asks() && formData.text(DraftTextPage.KEEPS).isEmpty()
            ? missingChanges(draft, formData, written, old)
            : List.of();
    if (!missingChanges.isEmpty()) {
      return show(
          409,
          caller,
          page(draft, caller, selector, newest, written, missingChanges, List.of())
              .confirmingMissingChanges(formData.is("by", UploadedPolicyText.FIELD)));
    }
    if (!old.asks()) {
      return save(
          caller,
          formData,
          new Submission(draft.draft(), selector, newest, written, old.policy()),
          old.older() ? FlashMessage.KEPT_BOTH : FlashMessage.DRAFTED);
    }
    String text = selector.whole().of(old.policy()).orElse("");
    List<MergeConflictView> undone = MergeConflictView.revertedBy(old, draft);
    return show(
        409,
        caller,
        page(draft, caller, selector.whole(), newest, text, undone, List.of())
            .confirmingOutdated());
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
   * @param mine the policy with the edit applied
   */
  private record Submission(
      DraftRow draft, DraftTextSelector what, int seen, String text, PolicyText mine) {
    PolicyDraftCommand.ReviseDraft command() {
      return new PolicyDraftCommand.ReviseDraft(draft.id(), seen, mine.text(), mine.examples());
    }
  }

  private Response save(Caller caller, DraftView draft, FormData formData, String written) {
    DraftTextSelector selector = selector(formData);
    int seen = shownRevision(draft, formData);
    PolicyText old =
        draftService
            .text(caller.user(), draft.draft().id(), seen)
            .orElseThrow(NotFoundException::new);
    String text =
        DraftTextSelector.restoreLineEndings(
            written, selector.of(old).orElseThrow(NotFoundException::new));
    return save(
        caller,
        formData,
        new Submission(draft.draft(), selector, seen, text, selector.replaceIn(text, old)),
        FlashMessage.DRAFTED);
  }

  private Response save(Caller caller, FormData formData, Submission written, FlashMessage saved) {
    DraftTextSelector selector = written.what();
    Outcome<DraftView> outcome =
        draftService.execute(
            caller.user(), written.command(), CommandOptionFields.options(formData));
    if (outcome instanceof Outcome.Changed<DraftView> changed) {
      return show(
          409,
          caller,
          selector.whole(),
          changed.current().draft().revision(),
          selector.whole().of(changed.current().policy()).orElse(""),
          MergeConflictView.all(
              changed.current(),
              draftService
                  .text(caller.user(), written.draft().id(), changed.current().draft().revision())
                  .map(PolicyText::text)
                  .orElse("")),
          List.of());
    }
    return OutcomePage.of(
        outcome,
        view ->
            DraftTextPage.frameworkErrors(
                        caller, selector.examples(), view.policy().text(), view.policy().examples())
                    .isEmpty()
                ? PageResponses.redirectTo(PolicyUrls.draft(caller), saved)
                : PageResponses.redirectTo(
                    PolicyUrls.draft(caller) + "/text?what=" + selector.what()),
        (status, reasons) ->
            show(
                status,
                caller,
                selector,
                written.seen(),
                written.text(),
                List.of(),
                reasons.stream().map(reason -> FieldError.of(reason, "text")).toList()));
  }

  /** Loads the draft for users who may edit it. Others get 404 and can only compare versions. */
  private DraftView open(Caller caller) {
    return Optional.of(caller)
        .filter(Caller::inBusinessUnit)
        .flatMap(otherCaller -> draftService.open(otherCaller.user()))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      Caller caller,
      DraftTextSelector selector,
      int revision,
      String text,
      List<MergeConflictView> clashes,
      List<FieldError> errors) {
    return show(
        status, caller, page(open(caller), caller, selector, revision, text, clashes, errors));
  }

  private static DraftTextPage page(
      DraftView draft,
      Caller caller,
      DraftTextSelector selector,
      int revision,
      String text,
      List<MergeConflictView> clashes,
      List<FieldError> errors) {
    PolicyText policy = draft.policy();
    return DraftTextPage.of(
        caller,
        selector,
        DraftRevisionToken.of(draft.draft(), revision),
        text,
        policy.text(),
        DraftTextSelector.parts(policy),
        clashes,
        errors);
  }

  private Response show(int status, Caller caller, DraftTextPage page) {
    boolean failing =
        page.older()
            || !page.errors().isEmpty()
            || !page.clashes().isEmpty()
            || !page.frameworkErrors().isEmpty();
    return PageResponses.show(
        status,
        "policy/drafts/text.vm",
        PolicyUrls.belowDraft(caller, "Edit the draft as text").failing(failing),
        page);
  }
}
