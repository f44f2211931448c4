package org.candour.api.cases.protections;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.domain.journal.ProtectionKey;

/** Parses a decision about a protection. The {@code do} field selects the command. */
public final class ProtectionCommandParser {
  private static final int LONGEST_ID = 1_000;
  private static final ProtectionKey PLACEHOLDER = ProtectionKey.quotation(0);

  private static final Map<String, Function<JsonRequest, ProtectionCommand>> PARSERS =
      Map.of(
          "keep",
          json -> new ProtectionCommand.KeepProtection(protection(json)),
          "lift",
          json ->
              new ProtectionCommand.LiftProtection(
                  protection(json), json.narrative("reason"), List.copyOf(json.texts("copies"))),
          "allow",
          json ->
              new ProtectionCommand.AllowPhrase(
                  protection(json), json.narrative("phrase"), json.narrative("reason")));

  private ProtectionCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the request. */
  public static ProtectionCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }

  private static ProtectionKey protection(JsonRequest json) {
    Optional<ProtectionKey> key = ProtectionKey.parse(json.longText("protection", LONGEST_ID));
    if (key.isEmpty()) {
      json.addError(
          "protection",
          "is not the id of a protection.",
          "Send an “id” from the case's protections.");
    }
    return key.orElse(PLACEHOLDER);
  }
}
