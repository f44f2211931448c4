package org.candour.api.minutes;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.Command;

/** Parses requests for minutes commands. The {@code do} field selects the command. */
public final class MinutesCommandParser {
  private static final Map<String, Function<JsonRequest, Command.OnMinutes>> PARSERS =
      new TreeMap<>(
          Map.of(
              "write-minutes",
                  form ->
                      new Command.WriteMinutes(
                          form.text("part"),
                          form.optionalNarrative("text").orElse(""),
                          form.text("seen")),
              "send-minutes", form -> new Command.SendMinutes(form.optionalPerson("chair")),
              "confirm-minutes",
                  form -> new Command.AnswerMinutes(form.sequenceNumber("place"), true, ""),
              "return-minutes",
                  form ->
                      new Command.AnswerMinutes(
                          form.sequenceNumber("place"), false, form.narrative("reason"))));

  private MinutesCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static Command.OnMinutes read(JsonRequest form) {
    return form.oneOf("do", PARSERS, MinutesCommandParser::placeholder).apply(form);
  }

  private static Command.OnMinutes placeholder(JsonRequest form) {
    form.ignoreUnknownFields();
    return new Command.AnswerMinutes(0, false, "");
  }
}
