package org.candour.api.reviews.documents;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.CommentCommand;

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
    return switch (json.oneOf("do", ACTIONS, Action.NO_COMMENTS)) {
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
