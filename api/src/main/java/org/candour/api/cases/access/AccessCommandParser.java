package org.candour.api.cases.access;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AccessRequestCommand;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;

/** Parses requests for case access commands. The {@code do} field selects the command. */
public final class AccessCommandParser {
  private static final Map<String, Function<JsonRequest, AccessCommand>> PARSERS =
      Map.of(
          "agree-access",
          AccessCommandParser::agree,
          "request-panel-access",
          json ->
              new AccessCommand.RequestPanelAccess(
                  json.person("person"), json.narrative("reason"), json.flag("advocate")),
          "give-access",
          json -> new AccessCommand.GrantAccess(json.person("person"), json.day("until")),
          "refuse-access",
          json -> new AccessCommand.RefuseAccess(json.person("person"), reason(json)),
          "end-access",
          json -> new AccessCommand.RevokeAccess(json.person("person"), reason(json)),
          "take-part",
          json ->
              new AccessCommand.AddRepresentative(
                  json.person("person"), json.text("agency"), json.flag("contact")),
          "end-part",
          json ->
              new AccessCommand.RemoveRepresentative(json.person("person"), json.text("agency")),
          "declare-conflict",
          json -> new AccessCommand.DeclareConflict(json.person("person"), reason(json)),
          "end-conflict",
          json -> new AccessCommand.EndConflict(json.person("person"), reason(json)),
          "declare",
          json ->
              new AccessCommand.MakeDeclarations(
                  json.person("person"), json.texts("declarations")));

  private static final Map<String, AccessDecisionApproved.Reply> ACTS =
      WireCodes.all(AccessDecisionApproved.Reply.class);

  private AccessCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses a request for access to a case. Validation errors are collected in the form. */
  public static AccessRequestCommand.RequestAccess request(JsonRequest json) {
    return new AccessRequestCommand.RequestAccess(json.text("reference"), json.narrative("reason"));
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static AccessCommand read(JsonRequest json) {
    return json.command(PARSERS).apply(json);
  }

  private static AccessCommand agree(JsonRequest json) {
    return new AccessCommand.ApproveAccessDecision(
        json.person("person"),
        json.oneOf("answer", ACTS, AccessDecisionApproved.Reply.REFUSE),
        json.optionalDay("until"),
        reason(json));
  }

  private static String reason(JsonRequest json) {
    return json.optionalNarrative("reason").orElse("");
  }
}
