package org.candour.api.cases;

import java.util.List;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.CaseCommand;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked.Result;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;

/** Parses the commands with which the business unit manages recommendations and actions. */
public final class ActionCommandParser {
  private ActionCommandParser() {}

  static CaseCommand agree(JsonRequest json, Framework framework) {
    return new ActionCommand.AgreeActions(
        json.text("review"),
        json.optionalText("step"),
        json.optionalText("recommendation"),
        json.optionalNarrative("recommends"),
        actions(json),
        json.optionalNarrative("how"));
  }

  /** Parses the list {@code actions}. */
  public static List<Agreed> actions(JsonRequest json) {
    return List.copyOf(json.objects("actions", ActionCommandParser::action));
  }

  static Agreed action(JsonRequest json) {
    return new Agreed(
        json.narrative("what"),
        json.text("agency"),
        json.optionalPerson("person"),
        json.day("by"),
        json.optionalNarrative("measure"),
        json.optionalText("type"));
  }

  static CaseCommand change(JsonRequest json, Framework framework) {
    return new ActionCommand.ChangeAction(
        json.text("action"),
        json.text("agency"),
        json.optionalPerson("person"),
        json.day("by"),
        json.optionalNarrative("reason").orElse(""));
  }

  static CaseCommand answer(JsonRequest json, Framework framework) {
    return new ActionCommand.AnswerAction(
        json.text("action"), json.flag("accepts"), json.optionalNarrative("text"));
  }

  static CaseCommand declineTime(JsonRequest json, Framework framework) {
    return new ActionCommand.DeclineActionTime(json.text("action"), json.narrative("reason"));
  }

  static CaseCommand remind(JsonRequest json, Framework framework) {
    return new ActionCommand.RemindActions(json.texts("actions"));
  }

  static CaseCommand answerRecommendation(JsonRequest json, Framework framework) {
    return new ActionCommand.AnswerRecommendation(
        json.text("recommendation"),
        json.oneOf("response", WireCodes.all(Response.class), Response.ACCEPTED),
        json.optionalNarrative("reason"),
        json.optionalText("supersededBy"),
        json.optionalFlag("reworded").orElse(false));
  }

  static CaseCommand setMeasure(JsonRequest json, Framework framework) {
    return new ActionCommand.SetMeasure(json.text("action"), json.narrative("measure"));
  }

  static CaseCommand bookCheck(JsonRequest json, Framework framework) {
    return new ActionCommand.BookImpactCheck(
        json.text("action"), json.day("on"), json.narrative("method"));
  }

  static CaseCommand recordImpact(JsonRequest json, Framework framework) {
    return new ActionCommand.RecordImpact(
        json.text("action"),
        json.oneOf("result", WireCodes.all(Result.class), Result.IMPROVED),
        json.narrative("evidence"),
        json.optionalDay("next"));
  }
}
