package org.candour.api.cases;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.application.command.AccessCommand;
import org.candour.application.command.AccessRequestCommand;
import org.candour.domain.journal.AccessEvent.AnswerAgreed;
import org.candour.domain.tenancy.PersonId;

/** Parses requests for case access commands. The {@code do} field selects the command. */
public final class AccessCommandParser {
  private static final Map<String, Function<JsonRequest, AccessCommand>> PARSERS =
      new TreeMap<>(
          Map.of(
              "agree-access",
              AccessCommandParser::agree,
              "give-access",
              form -> new AccessCommand.GiveAccess(form.person("person"), form.day("until")),
              "refuse-access",
              form -> new AccessCommand.RefuseAccess(form.person("person"), reason(form)),
              "end-access",
              form -> new AccessCommand.EndAccess(form.person("person"), reason(form)),
              "take-part",
              form ->
                  new AccessCommand.TakePart(
                      form.person("person"), form.text("agency"), form.flag("contact")),
              "end-part",
              form -> new AccessCommand.EndPart(form.person("person"), form.text("agency")),
              "declare-conflict",
              form -> new AccessCommand.DeclareConflict(form.person("person"), reason(form)),
              "end-conflict",
              form -> new AccessCommand.EndConflict(form.person("person"), reason(form)),
              "declare",
              form ->
                  new AccessCommand.Declare(form.person("person"), form.texts("declarations"))));

  private static final Map<String, AnswerAgreed.Reply> ACTS =
      WireCodes.all(AnswerAgreed.Reply.class);

  private AccessCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses a request for access to a case. Validation errors are collected in the form. */
  public static AccessRequestCommand.AskAccess request(JsonRequest form) {
    return new AccessRequestCommand.AskAccess(form.text("reference"), form.narrative("reason"));
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static AccessCommand read(JsonRequest form) {
    return form.oneOf("do", PARSERS, AccessCommandParser::placeholder).apply(form);
  }

  private static AccessCommand agree(JsonRequest form) {
    return new AccessCommand.AgreeOnAccess(
        form.person("person"),
        form.oneOf("answer", ACTS, AnswerAgreed.Reply.REFUSE),
        form.optionalDay("until"),
        reason(form));
  }

  private static AccessCommand placeholder(JsonRequest form) {
    form.ignoreUnknownFields();
    return new AccessCommand.EndAccess(new PersonId("nobody"), "");
  }

  private static String reason(JsonRequest form) {
    return form.optionalNarrative("reason").orElse("");
  }
}
