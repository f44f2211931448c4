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
public final class ReturnCommandParser {
  /** The return and framework that a request applies to. */
  private record ReturnTarget(ReturnLocator at, Framework framework) {}

  private static final Map<String, BiFunction<JsonRequest, ReturnTarget, ReturnCommand>> PARSERS =
      Map.of(
          "save-return", ReturnCommandParser::save,
          "send-return", ReturnCommandParser::send,
          "ask-for-word", ReturnCommandParser::requestApproval,
          "hand-back-return", ReturnCommandParser::handBack,
          "take-back-return", (json, returnTarget) -> withdraw(returnTarget));

  private ReturnCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static ReturnCommand read(JsonRequest json, ReturnLocator locator, Framework framework) {
    return json.command(PARSERS).apply(json, new ReturnTarget(locator, framework));
  }

  private static ReturnCommand withdraw(ReturnTarget returnTarget) {
    return new ReturnCommand.TakeBackReturn(
        returnTarget.at().review(), returnTarget.at().step(), returnTarget.at().agency());
  }

  private static ReturnCommand save(JsonRequest json, ReturnTarget returnTarget) {
    return new ReturnCommand.SaveReturn(
        returnTarget.at().review(),
        returnTarget.at().step(),
        returnTarget.at().agency(),
        FrameworkAnswerParsers.questions(returnTarget.framework()).parseAll(json, "answers"),
        revisionsSeen(json));
  }

  private static ReturnCommand send(JsonRequest json, ReturnTarget returnTarget) {
    return new ReturnCommand.SendReturn(
        returnTarget.at().review(),
        returnTarget.at().step(),
        returnTarget.at().agency(),
        json.optionalText("answer"),
        FrameworkAnswerParsers.questions(returnTarget.framework()).parseAll(json, "answers"),
        revisionsSeen(json));
  }

  private static ReturnCommand requestApproval(JsonRequest json, ReturnTarget returnTarget) {
    return new ReturnCommand.AskForWord(
        returnTarget.at().review(),
        returnTarget.at().step(),
        returnTarget.at().agency(),
        json.person("manager"),
        json.optionalText("answer"),
        revisionsSeen(json));
  }

  private static ReturnCommand handBack(JsonRequest json, ReturnTarget returnTarget) {
    return new ReturnCommand.HandBackReturn(
        returnTarget.at().review(),
        returnTarget.at().step(),
        returnTarget.at().agency(),
        json.narrative("reason"));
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
