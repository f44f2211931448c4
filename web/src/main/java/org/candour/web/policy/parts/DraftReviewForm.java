package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.config.review.DraftReview;
import org.candour.config.review.DraftReviewService;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.ChangeSummary;

/** The form of a draft's review: shows its questions and reads the answers. */
@ApplicationScoped
public class DraftReviewForm {
  /** How long a page waits for the examples. Answering, which needs them, waits longer. */
  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(45);

  @Inject DraftReviewService reviews;

  /**
   * View model of what the author is shown before sending.
   *
   * @param repaired the number of examples that will be updated without a question
   * @param running whether the examples are still running, so that their questions are missing
   * @param needsTextEditor whether some examples can only be fixed as text
   * @param notRun the number of examples that were not started in time
   */
  public record View(
      ChangeSummary changes,
      List<QuestionView> questions,
      int repaired,
      boolean running,
      boolean needsTextEditor,
      long notRun) {
    public static View none() {
      return new View(ChangeSummary.none(), List.of(), 0, false, false, 0);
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
    Optional<DraftReview> review = review(draft, comparison.get(), PAGE_TIMEOUT);
    Optional<LiveCaseEffects> effects = reviews.effects(draft.caller().user(), draft.draft());
    DraftQuestions questions =
        review.map(DraftReview::questions).orElseGet(() -> DraftQuestions.about(comparison.get()));
    return new View(
        ChangeSummary.of(comparison.get(), effects),
        QuestionView.all(draft, questions.all(), sent, errors),
        review.map(found -> found.repair().repaired()).orElse(0),
        review.isEmpty(),
        review.filter(DraftReview::needsTextEditor).isPresent(),
        review.map(found -> found.repair().problems().notRun()).orElse(0L));
  }

  /**
   * Applies a form's answers, and the automatic repairs, to the newest revision.
   *
   * @param all whether every required question must be answered
   */
  public Answered answer(OpenDraft draft, FormData sent, boolean all) {
    PolicyText policy = draft.draft().policy();
    Optional<DraftReview> review =
        DraftComparison.of(draft.base(), draft.read())
            .flatMap(comparison -> review(draft, comparison, ANSWER_TIMEOUT));
    if (review.isEmpty()) {
      return new Answered(policy, Map.of());
    }
    Map<String, DraftQuestion.Answer> answers = QuestionView.answers(sent);
    Map<String, String> errors = new HashMap<>(review.get().questions().validate(answers));
    if (all) {
      for (DraftQuestion open : review.get().questions().unanswered(answers)) {
        errors.put(open.id(), unansweredMessage(open, answers));
      }
    }
    return new Answered(errors.isEmpty() ? review.get().apply(answers) : policy, errors);
  }

  /**
   * Returns whether the draft has a required question that a form did not show, or may have one
   * because its examples are still running.
   */
  public boolean hasUnseenQuestions(OpenDraft draft, FormData sent) {
    Set<String> shown = QuestionView.answers(sent).keySet();
    return DraftComparison.of(draft.base(), draft.read())
        .map(
            comparison ->
                review(draft, comparison, ANSWER_TIMEOUT)
                    .map(review -> review.questions().hasRequiredBeyond(shown))
                    .orElse(true))
        .orElse(false);
  }

  private static String unansweredMessage(
      DraftQuestion question, Map<String, DraftQuestion.Answer> answers) {
    if (question.choices().isEmpty()) {
      return "Enter the reason for changing this national rule";
    }
    DraftQuestion.Answer answer = answers.get(question.id());
    boolean declined = answer != null && !answer.choice().isEmpty();
    return declined
        ? "Change the policy or undo your change, then send the draft"
        : "Select whether this result is intended";
  }

  private Optional<DraftReview> review(
      OpenDraft draft, DraftComparison comparison, Duration timeout) {
    return reviews.reviewWithin(timeout, draft.caller().user(), comparison, draft.draft().policy());
  }
}
