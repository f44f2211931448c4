package org.candour.web.assurance.learning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.domain.form.Field;
import org.candour.web.common.Page;
import org.candour.web.common.PublicFrame;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * View model of a course survey, for a person who is not signed in.
 *
 * @param message what is shown in place of the questions; empty while it is open
 */
public record SurveyPage(
    int status,
    String heading,
    String partnership,
    String course,
    String message,
    List<Question> questions,
    ErrorSummary errors) {
  private static final int GONE = 410;

  static SurveyPage of(SurveyService.SurveyForm survey, FormData form) {
    List<FieldError> errors =
        survey.errors().stream()
            .map(reason -> FieldError.of(reason, FormAnswers.ANSWER + reason.field().orElse("")))
            .toList();
    return switch (survey.status()) {
      case OPEN ->
          new SurveyPage(
              errors.isEmpty() ? 200 : 422,
              "What difference has the training made?",
              survey.partnership(),
              survey.course(),
              "",
              survey.questions().stream().map(field -> question(field, form, errors)).toList(),
              ErrorSummary.of(errors));
      case RECEIVED ->
          message(
              200, "Thank you", "We have received your answers. You can close this page.", survey);
      case USED ->
          message(
              GONE,
              "This link has already been used",
              "We have your answers, so there is nothing more to do.",
              survey);
      case CLOSED ->
          message(
              GONE,
              "This link does not work",
              "It may have expired, or been copied incompletely. Ask the person who sent it for a new one.",
              survey);
    };
  }

  private static SurveyPage message(
      int status, String heading, String text, SurveyService.SurveyForm survey) {
    return new SurveyPage(
        status, heading, survey.partnership(), "", text, List.of(), ErrorSummary.of(List.of()));
  }

  private static Question question(Field field, FormData form, List<FieldError> errors) {
    Question question =
        Question.of(FormAnswers.ANSWER + field.id(), field, Optional.empty(), false, form, errors);
    return field.options().isEmpty() ? question : question.asRequired();
  }

  /** Returns the submitted answers by question id. */
  static Map<String, String> answers(FormData form) {
    return form.after(FormAnswers.ANSWER).stream()
        .collect(Collectors.toMap(id -> id, id -> form.text(FormAnswers.ANSWER + id)));
  }

  String render(TemplateRenderer templates) {
    return templates.render(
        "learning/survey.vm",
        Map.of(
            "frame",
            new PublicFrame((errors.isEmpty() ? "" : "Error: ") + heading, partnership, ""),
            "page",
            Page.plain(heading),
            "view",
            this));
  }
}
