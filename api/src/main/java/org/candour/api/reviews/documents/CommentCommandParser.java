package org.candour.api.reviews.documents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.reviews.reports.ReportService;
import org.candour.domain.journal.CommentEvent;

/** Parses a command on the comments of a draft, selected by {@code do}. */
public final class CommentCommandParser {
  private static final Map<String, Action> ACTIONS = WireCodes.all(Action.class);

  private enum Action {
    CIRCULATE_DRAFT,
    COMMENT_ON_DRAFT,
    NO_COMMENTS,
    ANSWER_COMMENT,
    PROPOSE_FACT_CHECK,
    SEND_FACT_CHECK,
    DECLINE_FACT_CHECK
  }

  private CommentCommandParser() {}

  public static Set<String> names() {
    return ACTIONS.keySet();
  }

  public static CommentCommand read(JsonRequest json, String review, String document) {
    return read(json.oneOf("do", ACTIONS, Action.NO_COMMENTS), json, review, document);
  }

  /**
   * Reads a command on the report, which has no fact checks, and whose copies the service numbers.
   */
  public static CommentCommand readOnReport(JsonRequest json, String review) {
    Map<String, Action> actions = new HashMap<>(ACTIONS);
    actions
        .values()
        .removeAll(
            Set.of(Action.PROPOSE_FACT_CHECK, Action.SEND_FACT_CHECK, Action.DECLINE_FACT_CHECK));
    Action action = json.oneOf("do", actions, Action.NO_COMMENTS);
    return action == Action.CIRCULATE_DRAFT
        ? ReportService.circulation(
            review, json.day("closes"), json.optionalNarrative("message").orElse(""))
        : read(action, json, review, CommentEvent.REPORT);
  }

  private static CommentCommand read(
      Action action, JsonRequest json, String review, String document) {
    return switch (action) {
      case CIRCULATE_DRAFT ->
          new CommentCommand.CirculateDraft(
              review,
              document,
              json.number("version"),
              List.copyOf(json.texts("bodies")),
              json.day("closes"),
              json.optionalNarrative("message").orElse(""));
      case PROPOSE_FACT_CHECK ->
          new CommentCommand.ProposeFactCheck(
              review,
              document,
              json.number("version"),
              List.copyOf(json.texts("agencies")),
              json.day("closes"),
              json.optionalNarrative("message").orElse(""));
      case SEND_FACT_CHECK ->
          new CommentCommand.SendFactCheck(
              review,
              document,
              json.number("version"),
              List.copyOf(json.texts("agencies")),
              json.day("closes"),
              json.optionalNarrative("message").orElse(""));
      case DECLINE_FACT_CHECK ->
          new CommentCommand.DeclineFactCheck(review, document, json.narrative("reason"));
      case COMMENT_ON_DRAFT ->
          new CommentCommand.CommentOnDraft(
              review,
              document,
              json.number("version"),
              json.optionalText("agency"),
              false,
              json.optionalText("where").orElse(""),
              json.narrative("text"));
      case NO_COMMENTS ->
          new CommentCommand.CommentOnDraft(
              review, document, json.number("version"), json.optionalText("agency"), true, "", "");
      case ANSWER_COMMENT ->
          new CommentCommand.AnswerComment(
              review,
              document,
              json.sequenceNumber("comment"),
              json.flag("accepted"),
              json.optionalNarrative("reply").orElse(""));
    };
  }
}
