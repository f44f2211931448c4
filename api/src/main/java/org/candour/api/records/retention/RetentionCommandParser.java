package org.candour.api.records.retention;

import java.util.Map;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.RetentionCommand;

/**
 * Parses requests to place or lift a hold or to erase a record. The {@code do} field selects the
 * command.
 */
public final class RetentionCommandParser {
  private static final Map<String, Function<JsonRequest, RetentionCommand>> PARSERS =
      Map.of(
          "place-hold", json -> new RetentionCommand.PlaceHold(json.narrative("reason")),
          "lift-hold", json -> new RetentionCommand.LiftHold(json.narrative("reason")),
          "erase-record", RetentionCommandParser::erase);

  private RetentionCommandParser() {}

  /** Parses the command. Validation errors are collected in the form. */
  public static RetentionCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }

  private static RetentionCommand erase(JsonRequest json) {
    json.oneOf("confirm", Map.of("cannot be undone", true), true);
    return new RetentionCommand.EraseRecord();
  }
}
