package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.policytext.PolicyTextService;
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
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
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
    return seen == draft.newestRevision()
        ? draft.draft().policy()
        : draftService
            .text(draft.caller().user(), draft.draft().draft().id(), seen)
            .orElseThrow(NotFoundException::new);
  }

  public EditablePolicy text(OpenDraft draft, int seen) {
    return (seen == draft.newestRevision()
            ? draft.read().text()
            : EditablePolicy.of(policy(draft, seen).text()))
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Starts to save what a form sent.
   *
   * @param flow shows the form again if the save fails
   */
  public Submission submit(OpenDraft draft, FormData data, FormFlow flow) {
    return new Submission(draft, data, flow);
  }

  /** One form's save. Each way of saving takes the URL to go to, given the new revision. */
  public final class Submission {

    private final OpenDraft draft;
    private final FormData data;
    private final FormFlow flow;
    private final int seen;
    private Function<List<FieldError>, Response> onConflict;

    private Submission(OpenDraft draft, FormData data, FormFlow flow) {
      this.draft = draft;
      this.data = data;
      this.flow = flow;
      this.seen = baseRevision(draft, data);
      this.onConflict = errors -> flow.conflict(data, errors);
    }

    /** Replaces the usual response to a conflict, which is the form as it was sent. */
    public Submission onConflict(Function<List<FieldError>, Response> response) {
      onConflict = response;
      return this;
    }

    /** Saves a new policy text, leaving the examples unchanged. */
    public Response save(String text, IntFunction<String> nextUrl) {
      return save(new PolicyText(text, policy(draft, seen).examples()), nextUrl);
    }

    /**
     * Saves the policy and its examples. New wording for a shared rule applies only to the section
     * that was edited. If the edit raises questions, the author is asked them before going on.
     */
    Response save(PolicyText policy, IntFunction<String> nextUrl) {
      if (!DraftQuestions.concernsRule(policy(draft, seen).text(), policy.text())) {
        return saveExactly(policy, nextUrl);
      }
      SharedRule.Confined edit =
          SharedRule.confine(
              text(draft, seen), EditablePolicy.of(policy.text()).orElseThrow(), data.text("at"));
      return saveExactly(
          new PolicyText(edit.text(), policy.examples()),
          revision ->
              urlAfter(new RaisedQuestions(revision, edit.detached(), nextUrl.apply(revision))));
    }

    /** Saves exactly these texts, and asks nothing further. */
    Response saveExactly(PolicyText policy, IntFunction<String> nextUrl) {
      PolicyDraftCommand command =
          new PolicyDraftCommand.ReviseDraft(
              draft.draft().draft().id(), seen, policy.text(), policy.examples());
      return flow.submit(
          data,
          options -> draftService.execute(draft.caller().user(), command, options),
          saved -> PageResponses.redirectTo(nextUrl.apply(saved.draft().revision())),
          current -> onConflict.apply(conflictErrors(draft, current, seen)));
    }

    private String urlAfter(RaisedQuestions raised) {
      boolean hasQuestions =
          raised.revision() > draft.newestRevision() && !questions(draft, raised).all().isEmpty();
      return hasQuestions ? raised.url(draft) : raised.next();
    }
  }

  /** Returns the questions that one save raised. */
  DraftQuestions questions(OpenDraft draft, RaisedQuestions raised) {
    ParsedDraft after = drafts.read(draft.caller(), policy(draft, raised.revision()).text());
    DraftQuestions questions =
        DraftQuestions.raisedBy(
                draft.base(),
                drafts.read(draft.caller(), policy(draft, raised.revision() - 1).text()),
                after)
            .withOneReason();
    return after
        .text()
        .map(text -> questions.withSharedRules(text, raised.detached()))
        .orElse(questions);
  }

  /**
   * Describes each merge conflict: who changed the section while the form was open, and what it
   * says now.
   */
  private List<FieldError> conflictErrors(OpenDraft draft, DraftView view, int seen) {
    String newest = text(draft, view.draft().revision()).yaml();
    Optional<PlainPolicy> policy = drafts.read(draft.caller(), newest).policy();
    FormErrorFormatter formatter = FormErrorFormatter.of(newest);
    return view.conflicts().stream()
        .map(
            conflict ->
                lastEditor(draft, view, seen, conflict.path())
                    + " changed this while you had it open. "
                    + (conflict.newest().isEmpty()
                        ? "It has been removed."
                        : "It now says: “" + currentWording(policy, conflict, formatter) + "”.")
                    + " Your entries are still in the form. Save to replace their change, or leave"
                    + " this page to keep it.")
        .distinct()
        .map(message -> FieldError.input("", message))
        .toList();
  }

  private static String currentWording(
      Optional<PlainPolicy> policy,
      PolicyTextService.MergeConflict conflict,
      FormErrorFormatter formatter) {
    List<String> sentences =
        policy.map(plainPolicy -> plainPolicy.sentencesAbout(conflict.path())).orElse(List.of());
    return sentences.isEmpty()
        ? formatter.value(conflict.newest())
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
