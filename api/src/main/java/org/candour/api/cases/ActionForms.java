package org.candour.api.cases;

import java.util.List;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;
import org.candour.casework.command.Command.AgreeActions.Agreed;
import org.candour.framework.Framework;

/** Parses the commands with which the business unit manages recommendations and actions. */
final class ActionForms {
  private ActionForms() {}

  static Command.OnCase agree(Form form, Framework framework) {
    return new Command.AgreeActions(
        form.text("review"),
        form.optionalText("step"),
        form.optionalText("recommendation"),
        form.optionalNarrative("recommends"),
        List.copyOf(
            form.forms(
                "actions",
                one ->
                    new Agreed(
                        one.narrative("what"),
                        one.text("agency"),
                        one.optionalPerson("person"),
                        one.day("by")))));
  }

  static Command.OnCase change(Form form, Framework framework) {
    return new Command.ChangeAction(
        form.text("action"),
        form.text("agency"),
        form.optionalPerson("person"),
        form.day("by"),
        form.narrative("reason"));
  }

  static Command.OnCase answer(Form form, Framework framework) {
    return new Command.AnswerAction(
        form.text("action"), form.yes("accepts"), form.optionalNarrative("text"));
  }

  static Command.OnCase remind(Form form, Framework framework) {
    return new Command.RemindActions(form.texts("actions"));
  }
}
