package org.candour.api.returns;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.Form;
import org.candour.api.view.FieldsOf;
import org.candour.casework.command.Command;
import org.candour.casework.returns.ReturnAt;
import org.candour.framework.Framework;

/** Parses requests for an agency's return commands. The {@code do} field selects the command. */
public final class ReturnForms {
  /** The return and framework that a request applies to. */
  private record For(ReturnAt at, Framework framework) {}

  private static final Map<String, BiFunction<Form, For, Command.OnReturn>> FORMS =
      new TreeMap<>(
          Map.of(
              "save-return", ReturnForms::save,
              "send-return", ReturnForms::send,
              "ask-for-word", ReturnForms::ask,
              "hand-back-return", ReturnForms::handBack,
              "take-back-return", (form, its) -> takeBack(its)));

  private ReturnForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  static Command.OnReturn read(Form form, ReturnAt at, Framework framework) {
    return form.oneOf("do", FORMS, ReturnForms::nothing).apply(form, new For(at, framework));
  }

  private static Command.OnReturn nothing(Form form, For its) {
    form.anythingGoes();
    return takeBack(its);
  }

  private static Command.OnReturn takeBack(For its) {
    return new Command.TakeBackReturn(its.at().review(), its.at().step(), its.at().agency());
  }

  private static Command.OnReturn save(Form form, For its) {
    return new Command.SaveReturn(
        its.at().review(),
        its.at().step(),
        its.at().agency(),
        FieldsOf.asks(its.framework()).in(form, "answers"),
        seen(form));
  }

  private static Command.OnReturn send(Form form, For its) {
    return new Command.SendReturn(
        its.at().review(),
        its.at().step(),
        its.at().agency(),
        form.optionalText("answer"),
        FieldsOf.asks(its.framework()).in(form, "answers"),
        seen(form));
  }

  private static Command.OnReturn ask(Form form, For its) {
    return new Command.AskForWord(
        its.at().review(),
        its.at().step(),
        its.at().agency(),
        form.person("manager"),
        form.optionalText("answer"),
        seen(form));
  }

  private static Command.OnReturn handBack(Form form, For its) {
    return new Command.HandBackReturn(
        its.at().review(), its.at().step(), its.at().agency(), form.narrative("reason"));
  }

  private static Map<String, Integer> seen(Form form) {
    Map<String, Integer> seen = new HashMap<>();
    for (Map.Entry<String, JsonNode> one : form.map("seen").entrySet()) {
      if (one.getValue().canConvertToInt()) {
        seen.put(one.getKey(), one.getValue().intValue());
      } else {
        form.fault("seen", "must hold whole numbers.", "Send what you read, such as {\"id\": 1}.");
      }
    }
    return seen;
  }
}
