package org.candour.api.assurance.learning;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.LearningCommand;
import org.candour.domain.learning.SurveyAudience;

/** Parses requests for commands on a case's learning. The {@code do} field selects the command. */
public record LearningCommandParser(JsonRequest json, String review, boolean handOver) {
  private static final int MAX_LIST_LENGTH = 200_000;

  private static final Map<String, Function<LearningCommandParser, LearningCommand>> PARSERS =
      Map.of(
          "record-finding",
          LearningCommandParser::recordFinding,
          "classify-finding",
          LearningCommandParser::classifyFinding,
          "classify-recommendation",
          LearningCommandParser::classifyRecommendation,
          "arrange-learning-event",
          LearningCommandParser::arrange,
          "cancel-learning-event",
          LearningCommandParser::cancel,
          "record-event-attendance",
          LearningCommandParser::attendance,
          "link-findings",
          LearningCommandParser::link,
          "add-participants",
          LearningCommandParser::participants,
          "send-survey",
          LearningCommandParser::survey,
          "remove-survey-comment",
          LearningCommandParser::removeComment);

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /**
   * Parses the command. Validation errors are collected in the request.
   *
   * @param handOver whether survey links are returned, because they cannot be emailed
   */
  public static LearningCommand read(JsonRequest json, boolean handOver) {
    return json.command(PARSERS)
        .apply(new LearningCommandParser(json, json.text("review"), handOver));
  }

  private List<String> list(String name) {
    return List.copyOf(json.texts(name));
  }

  private LearningCommand recordFinding() {
    return new LearningCommand.RecordFinding(
        review,
        json.narrative("text"),
        list("themes"),
        json.flag("goodPractice"),
        json.flag("repeated"),
        json.flag("shared"),
        list("addressedBy"));
  }

  private LearningCommand classifyFinding() {
    return new LearningCommand.ClassifyFinding(
        review,
        json.text("finding"),
        list("themes"),
        json.flag("goodPractice"),
        json.flag("repeated"),
        json.flag("shared"),
        list("addressedBy"),
        json.optionalNarrative("text"));
  }

  private LearningCommand classifyRecommendation() {
    return new LearningCommand.ClassifyRecommendation(
        review, json.text("recommendation"), list("themes"));
  }

  private LearningCommand arrange() {
    return new LearningCommand.ArrangeLearningMeeting(
        review,
        json.optionalText("event"),
        json.text("title"),
        json.narrative("venue"),
        json.when("startsAt"),
        list("agencies"));
  }

  private LearningCommand cancel() {
    return new LearningCommand.CancelLearningMeeting(review, json.text("event"));
  }

  private LearningCommand attendance() {
    return new LearningCommand.RecordLearningAttendance(
        review, json.text("event"), list("attended"));
  }

  private LearningCommand link() {
    return new LearningCommand.LinkFindings(review, list("findings"));
  }

  private LearningCommand participants() {
    return new LearningCommand.AddParticipants(review, json.verbatim("list", MAX_LIST_LENGTH));
  }

  private LearningCommand survey() {
    return new LearningCommand.SendSurvey(review, audience(), handOver);
  }

  private LearningCommand removeComment() {
    return new LearningCommand.RemoveSurveyComment(review, audience(), json.text("comment"));
  }

  private SurveyAudience audience() {
    return json.oneOf("audience", WireCodes.all(SurveyAudience.class), SurveyAudience.PARTICIPANTS);
  }
}
