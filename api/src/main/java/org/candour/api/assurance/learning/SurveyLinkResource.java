package org.candour.api.assurance.learning;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.PublicEndpoint;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Reason;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint for the holder of a survey link. The link is sent in the body, so that no proxy
 * logs it.
 */
@Path("survey")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@PublicEndpoint
public class SurveyLinkResource {
  private static final int MAX_LINK_LENGTH = 500;

  @Inject SurveyService surveyService;

  /** What the link can do, with its questions if it is open. */
  public record SurveyFormResponse(
      SurveyService.Status status, String course, List<SurveyQuestionResponse> questions)
      implements JsonResponse {}

  /** Returns the questions or, if there are answers, stores the reply. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.SIGN_IN)
  public Response use(JsonRequest json) {
    String[] parts = json.longText("link", MAX_LINK_LENGTH).split("/", -1);
    Map<String, String> answers = new HashMap<>();
    json.map("answers")
        .forEach(
            (id, answer) -> {
              if (!answer.isTextual()) {
                json.addError("answers." + id, "must be text.", "Put it in quotation marks.");
              }
              answers.put(id, answer.asText());
            });
    json.validate();
    String partnership = parts.length < 2 ? "" : parts[parts.length - 2];
    String secret = parts[parts.length - 1];
    SurveyService.SurveyForm survey =
        answers.isEmpty()
            ? surveyService.open(partnership, secret)
            : surveyService.reply(partnership, secret, answers);
    List<Reason> refusals = answers.isEmpty() ? survey.errors() : replyRefusals(survey);
    return OutcomeResponses.okWithoutETag(
        refusals.isEmpty()
            ? new Outcome.Done<>(survey)
            : new Outcome.Refused<SurveyService.SurveyForm>(refusals),
        form ->
            new SurveyFormResponse(
                form.status(),
                form.course(),
                form.questions().stream()
                    .map(
                        question ->
                            SurveyQuestionResponse.of(
                                new SurveyResults.QuestionResult(question, List.of(), List.of())))
                    .toList()));
  }

  private static List<Reason> replyRefusals(SurveyService.SurveyForm survey) {
    return switch (survey.status()) {
      case OPEN, RECEIVED -> survey.errors();
      case USED -> List.of(Reason.integrity("link", "This link has already been used."));
      default -> List.of(Reason.integrity("link", "This link does not work. It may have expired."));
    };
  }
}
