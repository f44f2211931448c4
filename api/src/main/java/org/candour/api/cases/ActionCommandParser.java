package org.candour.api.cases;

import java.util.List;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.Command;
import org.candour.application.command.Command.AgreeActions.Agreed;
import org.candour.domain.framework.Framework;

/** Parses the commands with which the business unit manages recommendations and actions. */
final class ActionCommandParser {
  private ActionCommandParser() {}

  static Command.OnCase agree(JsonRequest form, Framework framework) {
    return new Command.AgreeActions(
        form.text("review"),
        form.optionalText("step"),
        form.optionalText("recommendation"),
        form.optionalNarrative("recommends"),
        List.copyOf(
            form.objects(
                "actions",
                jsonRequest ->
                    new Agreed(
                        jsonRequest.narrative("what"),
                        jsonRequest.text("agency"),
                        jsonRequest.optionalPerson("person"),
                        jsonRequest.day("by")))));
  }

  static Command.OnCase change(JsonRequest form, Framework framework) {
    return new Command.ChangeAction(
        form.text("action"),
        form.text("agency"),
        form.optionalPerson("person"),
        form.day("by"),
        form.narrative("reason"));
  }

  static Command.OnCase answer(JsonRequest form, Framework framework) {
    return new Command.AnswerAction(
        form.text("action"), form.flag("accepts"), form.optionalNarrative("text"));
  }

  static Command.OnCase remind(JsonRequest form, Framework framework) {
    return new Command.RemindActions(form.texts("actions"));
  }
}
