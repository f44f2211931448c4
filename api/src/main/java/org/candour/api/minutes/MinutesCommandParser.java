package org.candour.api.minutes;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.MinutesCommand;

/** Parses requests for minutes commands. The {@code do} field selects the command. */
public final class MinutesCommandParser {
  private static final Map<String, Function<JsonRequest, MinutesCommand>> PARSERS =
      new TreeMap<>(
          Map.of(
              "write-minutes",
                  form ->
                      new MinutesCommand.WriteMinutes(
                          form.text("part"),
                          form.optionalNarrative("text").orElse(""),
                          form.text("seen")),
              "send-minutes", form -> new MinutesCommand.SendMinutes(form.optionalPerson("chair")),
              "confirm-minutes",
                  form -> new MinutesCommand.AnswerMinutes(form.sequenceNumber("place"), true, ""),
              "return-minutes",
                  form ->
                      new MinutesCommand.AnswerMinutes(
                          form.sequenceNumber("place"), false, form.narrative("reason"))));

  private MinutesCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static MinutesCommand read(JsonRequest form) {
    return form.oneOf("do", PARSERS, MinutesCommandParser::placeholder).apply(form);
  }

  private static MinutesCommand placeholder(JsonRequest form) {
    form.ignoreUnknownFields();
    return new MinutesCommand.AnswerMinutes(0, false, "");
  }
}
