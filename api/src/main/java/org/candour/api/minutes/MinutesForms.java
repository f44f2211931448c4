package org.candour.api.minutes;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;

/** Parses requests for minutes commands. The {@code do} field selects the command. */
public final class MinutesForms {
  private static final Map<String, Function<Form, Command.OnMinutes>> FORMS =
      new TreeMap<>(
          Map.of(
              "write-minutes",
                  form ->
                      new Command.WriteMinutes(
                          form.text("part"),
                          form.optionalNarrative("text").orElse(""),
                          form.text("seen")),
              "send-minutes", form -> new Command.SendMinutes(form.optionalPerson("chair")),
              "confirm-minutes", form -> new Command.AnswerMinutes(form.place("place"), true, ""),
              "return-minutes",
                  form ->
                      new Command.AnswerMinutes(
                          form.place("place"), false, form.narrative("reason"))));

  private MinutesForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static Command.OnMinutes read(Form form) {
    return form.oneOf("do", FORMS, MinutesForms::nothing).apply(form);
  }

  private static Command.OnMinutes nothing(Form form) {
    form.anythingGoes();
    return new Command.AnswerMinutes(0, false, "");
  }
}
