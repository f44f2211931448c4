package org.candour.api.assurance.learning;

import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.domain.form.Field;

/** A question of a course survey, with its results if the caller may see them. */
public record SurveyQuestionResponse(
    String id, String name, List<OptionResponse> options, List<CommentResponse> comments) {
  /** One of its answers. */
  public record OptionResponse(String id, String label, Optional<Integer> count) {}

  /** An unattributed comment. */
  public record CommentResponse(String id, String text) {}

  static SurveyQuestionResponse of(SurveyResults.QuestionResult result) {
    Field question = result.question();
    return new SurveyQuestionResponse(
        question.id(),
        question.label(),
        question.options().stream()
            .map(
                option ->
                    new OptionResponse(
                        option.id(),
                        option.label(),
                        result.totals().stream()
                            .filter(total -> total.option().equals(option))
                            .findFirst()
                            .map(SurveyResults.Total::count)))
            .toList(),
        result.comments().stream()
            .map(comment -> new CommentResponse(comment.id(), comment.answer()))
            .toList());
  }
}
