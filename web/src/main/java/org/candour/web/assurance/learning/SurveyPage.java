package org.candour.web.assurance.learning;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.domain.form.Field;
import org.candour.web.common.Page;
import org.candour.web.common.PublicFrame;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.common.rendering.TemplateRenderer;

/** View model of a course survey, for a person who is not signed in. */
public record SurveyPage(String status, String course, List<Question> questions) {
  private static final int GONE = 410;

  /** Renders the page itself, because the page writer would set a cookie. */
  static Response render(
      SurveyService.SurveyForm survey, FormData data, TemplateRenderer templates) {
    List<FieldError> errors =
        survey.errors().stream()
            .map(reason -> FieldError.of(reason, FormAnswers.ANSWER + reason.field().orElse("")))
            .toList();
    String title = title(survey);
    FormFlow flow = FormFlow.of("learning/survey.vm", Page.plain(title), form -> of(survey, form));
    Response response = errors.isEmpty() ? flow.show(data) : flow.reject(data, errors);
    int status =
        switch (survey.status()) {
          case OPEN, RECEIVED -> response.getStatus();
          case USED, CLOSED -> GONE;
        };
    return PublicFrame.render(
        Response.fromResponse(response).status(status).build(),
        survey.partnership(),
        PublicFrame.GENERAL_PRIVACY,
        templates::render);
  }

  private static String title(SurveyService.SurveyForm survey) {
    return switch (survey.status()) {
      case OPEN -> "What difference has the training made?";
      case RECEIVED -> "Thank you";
      case USED -> "This link has already been used";
      case CLOSED -> "This link does not work";
    };
  }

  private static SurveyPage of(SurveyService.SurveyForm survey, FormView form) {
    return new SurveyPage(
        survey.status().name(),
        survey.course(),
        survey.questions().stream().map(field -> question(field, form)).toList());
  }

  private static Question question(Field field, FormView form) {
    Question question = Question.of(FormAnswers.ANSWER + field.id(), field, form);
    return field.options().isEmpty() ? question : question.asRequired();
  }

  /** Returns the submitted answers by question id. */
  static Map<String, String> answers(FormData form) {
    return form.after(FormAnswers.ANSWER).stream()
        .collect(Collectors.toMap(id -> id, id -> form.text(FormAnswers.ANSWER + id)));
  }
}
