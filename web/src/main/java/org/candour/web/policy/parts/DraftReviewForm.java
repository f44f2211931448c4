package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.config.review.DraftReviewService;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.ChangeSummary;

/** The form of a draft's review: shows its questions and reads the answers. */
@ApplicationScoped
public class DraftReviewForm {
  @Inject DraftReviewService reviews;

  /** View model of what the author is shown before sending. */
  public record View(ChangeSummary changes, List<QuestionView> questions) {
    public static View none() {
      return new View(ChangeSummary.none(), List.of());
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
    return DraftComparison.of(draft.base(), draft.read())
        .map(
            comparison ->
                new View(
                    ChangeSummary.of(
                        comparison, reviews.effects(draft.caller().user(), draft.draft())),
                    QuestionView.all(draft, questions(comparison).all(), sent, errors)))
        .orElse(View.none());
  }

  /**
   * Applies a form's answers to the newest revision.
   *
   * @param all whether every required question must be answered
   */
  public Answered answer(OpenDraft draft, FormData sent, boolean all) {
    PolicyText policy = draft.draft().policy();
    DraftQuestions questions =
        DraftComparison.of(draft.base(), draft.read())
            .map(DraftReviewForm::questions)
            .orElse(DraftQuestions.none());
    Map<String, DraftQuestion.Answer> answers = QuestionView.answers(sent);
    Map<String, String> errors = new HashMap<>(questions.validate(answers));
    if (all) {
      for (DraftQuestion open : questions.unanswered(answers)) {
        errors.put(
            open.id(),
            open.choices().isEmpty()
                ? "Enter the reason for this change"
                : "Select whether the step is still needed");
      }
    }
    return new Answered(errors.isEmpty() ? questions.apply(policy, answers) : policy, errors);
  }

  private static DraftQuestions questions(DraftComparison comparison) {
    return DraftQuestions.about(comparison).withOneReason();
  }
}
