package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.request.PolicyTextService;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.SharedRule;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.review.DraftQuestions;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.policy.DraftRevisionToken;

/**
 * Saves a form's edit by merging it from the revision that the form was based on into the newest
 * text.
 */
@ApplicationScoped
public class DraftSaver {
  @Inject DraftService draftService;
  @Inject DraftLoader drafts;

  /** Returns the revision that a form was based on. */
  public static int baseRevision(OpenDraft draft, FormData formData) {
    return DraftRevisionToken.parse(formData.text("revision"), draft.draft().draft());
  }

  /** Returns the draft's texts at a revision. */
  PolicyText policy(OpenDraft draft, int seen) {
    return draftService
        .text(draft.caller().user(), draft.draft().draft().id(), seen)
        .orElseThrow(NotFoundException::new);
  }

  public EditablePolicy text(OpenDraft draft, int seen) {
    return EditablePolicy.of(policy(draft, seen).text()).orElseThrow(NotFoundException::new);
  }

  /** Saves a new policy text, leaving the examples unchanged. */
  public Response save(
      OpenDraft draft,
      FormData formData,
      String text,
      IntFunction<String> done,
      BiFunction<Integer, List<FieldError>, Response> again) {
    return save(
        draft,
        formData,
        new PolicyText(text, policy(draft, baseRevision(draft, formData)).examples()),
        done,
        again);
  }

  /**
   * Saves the policy and its examples. New wording for a shared rule applies only to the section
   * that was edited. If the edit raises questions, the author is asked them before going on.
   *
   * @param done returns the redirect URL for the new revision
   * @param again shows the form again with the given status and errors
   */
  public Response save(
      OpenDraft draft,
      FormData formData,
      PolicyText policy,
      IntFunction<String> done,
      BiFunction<Integer, List<FieldError>, Response> again) {
    ParsedDraft seen =
        drafts.read(draft.caller(), policy(draft, baseRevision(draft, formData)).text());
    SharedRule.Confined edit =
        seen.text()
            .flatMap(
                before ->
                    EditablePolicy.of(policy.text())
                        .map(after -> SharedRule.confine(before, after, formData.text("at"))))
            .orElse(new SharedRule.Confined(policy.text(), Map.of()));
    return saveAnswers(
        draft,
        formData,
        new PolicyText(edit.text(), policy.examples()),
        revision -> {
          RaisedQuestions raised =
              new RaisedQuestions(revision, edit.detached(), done.apply(revision));
          return revision > draft.draft().draft().revision()
                  && !questions(draft, raised).all().isEmpty()
              ? raised.url(draft)
              : raised.next();
        },
        again);
  }

  /** Returns the questions that one save raised. */
  DraftQuestions questions(OpenDraft draft, RaisedQuestions raised) {
    ParsedDraft after = drafts.read(draft.caller(), policy(draft, raised.revision()).text());
    DraftQuestions questions =
        DraftQuestions.raisedBy(
            draft.base(),
            drafts.read(draft.caller(), policy(draft, raised.revision() - 1).text()),
            after);
    return after
        .text()
        .map(text -> questions.withSharedRules(text, raised.detached()))
        .orElse(questions);
  }

  /** Saves exactly these texts, and asks nothing further. */
  Response saveAnswers(
      OpenDraft draft,
      FormData formData,
      PolicyText policy,
      IntFunction<String> done,
      BiFunction<Integer, List<FieldError>, Response> again) {
    Outcome<DraftView> outcome =
        draftService.execute(
            draft.caller().user(),
            new PolicyDraftCommand.ReviseDraft(
                draft.draft().draft().id(),
                baseRevision(draft, formData),
                policy.text(),
                policy.examples()),
            CommandOptionFields.options(formData));
    if (outcome instanceof Outcome.Changed<DraftView> quicker) {
      return again.apply(
          409, conflictErrors(draft, quicker.current(), baseRevision(draft, formData)));
    }
    return OutcomePage.of(
        outcome,
        view -> PageResponses.redirectTo(done.apply(view.draft().revision())),
        (status, reasons) ->
            again.apply(
                status, reasons.stream().map(reason -> FieldError.of(reason, "")).toList()));
  }

  /**
   * Describes each merge conflict: who changed the section while the form was open, and what it
   * says now.
   */
  private List<FieldError> conflictErrors(OpenDraft draft, DraftView view, int seen) {
    String newest = text(draft, view.draft().revision()).yaml();
    Optional<PlainPolicy> policy = drafts.read(draft.caller(), newest).policy();
    FormErrorFormatter formatter = FormErrorFormatter.of(newest);
    return view.clashes().stream()
        .map(
            clash ->
                lastEditor(draft, view, seen, clash.path())
                    + " changed this while you had it open. "
                    + (clash.newest().isEmpty()
                        ? "It has been removed."
                        : "It now says: “" + currentWording(policy, clash, formatter) + "”.")
                    + " Your entries are still in the form. Save to replace their change, or leave"
                    + " this page to keep it.")
        .distinct()
        .map(message -> FieldError.input("", message))
        .toList();
  }

  private static String currentWording(
      Optional<PlainPolicy> policy,
      PolicyTextService.MergeConflict clash,
      FormErrorFormatter formatter) {
    List<String> sentences =
        policy.map(plainPolicy -> plainPolicy.sentencesAbout(clash.path())).orElse(List.of());
    return sentences.isEmpty()
        ? formatter.value(clash.newest())
        : String.join(" ", sentences).replaceFirst("\\.$", "");
  }

  /** Returns the name of the user who last changed a section after the given revision. */
  private String lastEditor(OpenDraft draft, DraftView view, int seen, String path) {
    for (int number = view.draft().revision(); number > seen; number--) {
      int at = number;
      if (!valueAt(draft, at, path).equals(valueAt(draft, at - 1, path))) {
        return view.revisions().stream()
            .filter(revisionRow -> revisionRow.revision() == at)
            .findFirst()
            .filter(revisionRow -> !revisionRow.by().equals(draft.caller().user().person()))
            .map(view::name)
            .orElse("You, in another window,");
      }
    }
    return view.name(view.newest());
  }

  private Optional<Object> valueAt(OpenDraft draft, int revision, String path) {
    return text(draft, revision).layout().value(path);
  }
}
