package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.config.review.DraftReview;
import org.candour.proof.ByteString;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.ChangeSummary;

/** Finds the questions about the open draft, and turns a form's answers into new text. */
@ApplicationScoped
public class DraftReviewer {
  @Inject DryRunService dryRunService;
  @Inject VersionService versionService;
  @Inject DraftExamplePlayer player;

  /**
   * View model of what the author is shown before sending.
   *
   * @param repaired the number of examples that will be updated without a question
   * @param running whether the examples are still running, so that their questions are missing
   * @param needsTextEditor whether some examples can only be fixed as text
   */
  public record View(
      ChangeSummary changes,
      List<QuestionView> questions,
      int repaired,
      boolean running,
      boolean needsTextEditor) {
    public static View none() {
      return new View(ChangeSummary.none(), List.of(), 0, false, false);
    }
  }

  /**
   * The result of a form's answers.
   *
   * @param policy the draft with them applied; unchanged if there are errors
   * @param errors messages by question id
   */
  public record Answered(PolicyText policy, Map<String, String> errors) {}

  /** Builds the view of the newest revision, keeping what was entered in a form. */
  public View view(OpenDraft draft, FormData sent, Map<String, String> errors) {
    Optional<DraftComparison> comparison = DraftComparison.of(draft.base(), draft.read());
    if (comparison.isEmpty()) {
      return View.none();
    }
    Optional<DraftReview> review = review(draft, DraftExamplePlayer.PAGE_TIMEOUT);
    Optional<LiveCaseEffects> effects =
        dryRunService.preview(
            draft.caller().user(),
            DryRunService.draft(draft.draft().draft().id()),
            ByteString.utf8(draft.draft().policy().text()));
    DraftQuestions questions =
        review.map(DraftReview::questions).orElseGet(() -> DraftQuestions.about(comparison.get()));
    return new View(
        ChangeSummary.of(comparison.get(), effects),
        QuestionView.all(draft, questions.all(), sent, errors),
        review.map(found -> found.repair().repaired()).orElse(0),
        review.isEmpty(),
        review.filter(DraftReview::needsTextEditor).isPresent());
  }

  /**
   * Applies a form's answers, and the automatic repairs, to the newest revision.
   *
   * @param all whether every required question must be answered
   */
  public Answered answer(OpenDraft draft, FormData sent, boolean all) {
    PolicyText policy = draft.draft().policy();
    Optional<DraftReview> review = review(draft, DraftExamplePlayer.FIX_TIMEOUT);
    if (review.isEmpty()) {
      return new Answered(policy, Map.of());
    }
    Map<String, DraftQuestion.Answer> answers = QuestionView.answers(sent);
    Map<String, String> errors = new HashMap<>(review.get().questions().validate(answers));
    if (all) {
      for (DraftQuestion open : review.get().questions().unanswered(answers)) {
        boolean declined =
            answers.containsKey(open.id()) && !answers.get(open.id()).choice().isEmpty();
        errors.put(
            open.id(),
            open.choices().isEmpty()
                ? "Enter the reason for changing this national rule"
                : declined
                    ? "Change the policy or undo your change, then send the draft"
                    : "Select whether this result is intended");
      }
    }
    return new Answered(errors.isEmpty() ? review.get().apply(answers) : policy, errors);
  }

  private Optional<DraftReview> review(OpenDraft draft, Duration timeout) {
    PolicyText policy = draft.draft().policy();
    LocalDate since = versionService.firstEffectiveDate(draft.caller().user());
    return DraftComparison.of(draft.base(), draft.read())
        .flatMap(
            comparison ->
                player.review(
                    draft.base().text().orElseThrow().yaml(),
                    policy,
                    () -> DraftReview.of(comparison, policy.examples(), since),
                    timeout));
  }
}
