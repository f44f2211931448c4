package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.review.DraftQuestion;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of one question about the draft. A form numbers its questions and names each in a
 * hidden field.
 *
 * @param edit the URL for changing the policy instead; empty if there is none
 */
public record QuestionView(
    int number, DraftQuestion question, String edit, String choice, String text, String error) {
  private static final int MAX_QUESTIONS = 500;

  /**
   * Numbers the questions, keeping the answers in a form.
   *
   * @param errors messages by question id
   */
  static List<QuestionView> all(
      OpenDraft draft, List<DraftQuestion> questions, FormData sent, Map<String, String> errors) {
    Map<String, DraftQuestion.Answer> answers = answers(sent);
    List<QuestionView> all = new ArrayList<>();
    for (DraftQuestion question : questions) {
      DraftQuestion.Answer answer =
          answers.getOrDefault(question.id(), new DraftQuestion.Answer("", question.text()));
      all.add(
          new QuestionView(
              all.size() + 1,
              question,
              question.at().isEmpty() ? "" : draft.sectionUrl(question.at(), ""),
              answer.choice(),
              answer.text(),
              errors.getOrDefault(question.id(), "")));
    }
    return all;
  }

  /** Returns the answers in a submitted form, by question id. */
  static Map<String, DraftQuestion.Answer> answers(FormData sent) {
    Map<String, DraftQuestion.Answer> answers = new LinkedHashMap<>();
    for (int number = 1; number <= MAX_QUESTIONS; number++) {
      String id = sent.text("question-" + number);
      if (!id.isEmpty()) {
        answers.put(
            id,
            new DraftQuestion.Answer(sent.text("choice-" + number), sent.text("text-" + number)));
      }
    }
    return answers;
  }

  /** Returns the questions' errors, for the error summary. */
  public static List<FieldError> errors(List<QuestionView> questions) {
    return questions.stream()
        .filter(view -> !view.error().isEmpty())
        .map(
            view ->
                FieldError.input(
                    (view.question().choices().isEmpty() ? "text-" : "choice-") + view.number(),
                    view.error()))
        .toList();
  }
}
