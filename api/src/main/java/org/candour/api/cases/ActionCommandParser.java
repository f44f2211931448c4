package org.candour.api.cases;

import java.util.List;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.ActionCommand;
import org.candour.application.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.command.CaseCommand;
import org.candour.domain.framework.Framework;

/** Parses the commands with which the business unit manages recommendations and actions. */
final class ActionCommandParser {
  private ActionCommandParser() {}

  static CaseCommand agree(JsonRequest form, Framework framework) {
    return new ActionCommand.AgreeActions(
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

  static CaseCommand change(JsonRequest form, Framework framework) {
    return new ActionCommand.ChangeAction(
        form.text("action"),
        form.text("agency"),
        form.optionalPerson("person"),
        form.day("by"),
        form.narrative("reason"));
  }

  static CaseCommand answer(JsonRequest form, Framework framework) {
    return new ActionCommand.AnswerAction(
        form.text("action"), form.flag("accepts"), form.optionalNarrative("text"));
  }

  static CaseCommand remind(JsonRequest form, Framework framework) {
    return new ActionCommand.RemindActions(form.texts("actions"));
  }
}
