package org.candour.api.cases.returns;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.framework.Framework;

/** Parses requests for an agency's return commands. The {@code do} field selects the command. */
public record ReturnCommandParser(String review, String step, String agency, Framework framework) {
  private static final Map<String, BiFunction<ReturnCommandParser, JsonRequest, ReturnCommand>>
      PARSERS =
          Map.of(
              "save-return",
              ReturnCommandParser::save,
              "send-return",
              ReturnCommandParser::send,
              "ask-for-word",
              ReturnCommandParser::requestApproval,
              "hand-back-return",
              ReturnCommandParser::handBack,
              "take-back-return",
              (parser, json) -> parser.withdraw());

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static ReturnCommand read(JsonRequest json, ReturnLocator locator, Framework framework) {
    return json.command(PARSERS)
        .apply(
            new ReturnCommandParser(locator.review(), locator.step(), locator.agency(), framework),
            json);
  }

  private ReturnCommand withdraw() {
    return new ReturnCommand.WithdrawReturn(review, step, agency);
  }

  private ReturnCommand save(JsonRequest json) {
    return new ReturnCommand.SaveReturn(
        review,
        step,
        agency,
        FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"),
        revisionsSeen(json));
  }

  private ReturnCommand send(JsonRequest json) {
    return new ReturnCommand.SendReturn(
        review,
        step,
        agency,
        json.optionalText("answer"),
        FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"),
        revisionsSeen(json));
  }

  private ReturnCommand requestApproval(JsonRequest json) {
    return new ReturnCommand.RequestManagerApproval(
        review,
        step,
        agency,
        json.person("manager"),
        json.optionalText("answer"),
        revisionsSeen(json));
  }

  private ReturnCommand handBack(JsonRequest json) {
    return new ReturnCommand.HandBackReturn(review, step, agency, json.narrative("reason"));
  }

  private static Map<String, Integer> revisionsSeen(JsonRequest json) {
    Map<String, Integer> seen = new HashMap<>();
    for (Map.Entry<String, JsonNode> revision : json.map("seen").entrySet()) {
      if (revision.getValue().canConvertToInt()) {
        seen.put(revision.getKey(), revision.getValue().intValue());
      } else {
        json.addError(
            "seen",
            "must contain whole numbers.",
            "Send the values that you last read, such as {\"id\": 1}.");
      }
    }
    return seen;
  }
}
