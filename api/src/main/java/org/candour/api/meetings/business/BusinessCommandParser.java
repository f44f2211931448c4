package org.candour.api.meetings.business;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.cases.ActionCommandParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.meetings.MeetingCommandParser;
import org.candour.application.common.command.BusinessCommand;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;

/** Parses requests about ordinary business. The {@code do} field selects the command. */
public final class BusinessCommandParser {

  private static final Map<String, ItemOutcome> OUTCOMES = WireCodes.all(ItemOutcome.class);
  private static final Map<String, Boolean> RESULTS = Map.of("carried", true, "lost", false);

  private static final Map<String, Function<JsonRequest, BusinessCommand>> PARSERS =
      Map.ofEntries(
          Map.entry("add-item", BusinessCommandParser::addItem),
          Map.entry("change-item", BusinessCommandParser::changeItem),
          Map.entry(
              "close-item",
              json ->
                  new BusinessCommand.CloseItem(
                      json.text("item"),
                      json.oneOf("outcome", OUTCOMES, ItemOutcome.NOTED),
                      json.optionalText("to"),
                      text(json, "note"))),
          Map.entry(
              "put-motion",
              json ->
                  new BusinessCommand.PutMotion(
                      json.text("item"),
                      json.narrative("wording"),
                      MeetingCommandParser.votes(json),
                      json.optionalOneOf("result", RESULTS))),
          Map.entry(
              "declare-item-interest",
              json ->
                  new BusinessCommand.DeclareItemInterest(
                      json.text("item"), json.person("person"))),
          Map.entry(
              "agree-item-actions",
              json ->
                  new BusinessCommand.AgreeItemActions(
                      json.text("item"), ActionCommandParser.actions(json))),
          Map.entry("set-stream", json -> new BusinessCommand.SetStream(text(json, "link"))),
          Map.entry(
              "record-question",
              json ->
                  new BusinessCommand.RecordQuestion(
                      json.text("asker"), json.narrative("question"))),
          Map.entry(
              "answer-question",
              json ->
                  new BusinessCommand.AnswerQuestion(
                      json.sequenceNumber("place"), json.narrative("response"))),
          Map.entry(
              "withdraw-entry",
              json -> new BusinessCommand.WithdrawBusinessEntry(json.sequenceNumber("place"))),
          Map.entry(
              "submit-meeting",
              json ->
                  new BusinessCommand.SubmitMeeting(
                      Optional.of(json.person("checker")),
                      json.optionalNarrative("reason").orElse(""),
                      json.flag("lookedAtUnchecked"))),
          Map.entry("publish-meeting", json -> new BusinessCommand.PublishMeeting(true)),
          Map.entry("unpublish-meeting", json -> new BusinessCommand.PublishMeeting(false)));

  private BusinessCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses a command. Validation errors are collected in the request. */
  public static BusinessCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }

  static BusinessCommand.AddItem addItem(JsonRequest json) {
    return new BusinessCommand.AddItem(
        json.text("title"),
        text(json, "summary"),
        json.optionalText("business"),
        json.flag("inPublic"),
        text(json, "exemption"),
        json.optionalText("reference"));
  }

  private static BusinessCommand changeItem(JsonRequest json) {
    return new BusinessCommand.ChangeItem(
        json.text("item"),
        json.text("title"),
        text(json, "summary"),
        json.optionalText("business"),
        json.flag("inPublic"),
        text(json, "exemption"));
  }

  private static String text(JsonRequest json, String name) {
    return json.optionalNarrative(name).orElse("");
  }
}
