package org.candour.api.meetings.minutes;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.MinutesCommand;

/** Parses requests for minutes commands. The {@code do} field selects the command. */
public final class MinutesCommandParser {
  private static final Map<String, Function<JsonRequest, MinutesCommand>> PARSERS =
      Map.of(
          "write-minutes",
              json ->
                  new MinutesCommand.WriteMinutes(
                      json.text("part"),
                      json.optionalNarrative("text").orElse(""),
                      json.text("seen")),
          "send-minutes", json -> new MinutesCommand.SendMinutes(json.optionalPerson("chair")),
          "confirm-minutes",
              json -> new MinutesCommand.AnswerMinutes(json.sequenceNumber("place"), true, ""),
          "return-minutes",
              json ->
                  new MinutesCommand.AnswerMinutes(
                      json.sequenceNumber("place"), false, json.narrative("reason")));

  private MinutesCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static MinutesCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }
}
