package org.candour.api.common.view;

import java.util.List;
import java.util.Map;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.ErasureCommand;

/**
 * Parses a request to erase personal data from any journal. Erasure is irreversible, so the request
 * must confirm it explicitly.
 */
public final class ErasureCommandParser {
  private ErasureCommandParser() {}

  /** Parses the command. Validation errors are collected in the form. */
  public static ErasureCommand.Erase read(JsonRequest json) {
    List<ErasureCommand.Erase.Answer> values =
        json.objects(
            "values",
            jsonRequest ->
                new ErasureCommand.Erase.Answer(
                    jsonRequest.sequenceNumber("place"), jsonRequest.text("field")));
    if (values.isEmpty()) {
      json.addError("values", "is missing or empty.", "Send at least one answer to erase.");
    }
    String reason = json.narrative("reason");
    json.oneOf("confirm", Map.of("cannot be undone", true), true);
    return new ErasureCommand.Erase(values, reason);
  }
}
