package org.candour.api.cases;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.application.command.Command;
import org.candour.domain.journal.JournalEvent.AnswerAgreed;
import org.candour.domain.tenancy.PersonId;

/** Parses requests for case access commands. The {@code do} field selects the command. */
public final class AccessCommandParser {
  private static final Map<String, Function<JsonRequest, Command.OnAccess>> PARSERS =
      new TreeMap<>(
          Map.of(
              "agree-access",
              AccessCommandParser::agree,
              "give-access",
              form -> new Command.GiveAccess(form.person("person"), form.day("until")),
              "refuse-access",
              form -> new Command.RefuseAccess(form.person("person"), reason(form)),
              "end-access",
              form -> new Command.EndAccess(form.person("person"), reason(form)),
              "take-part",
              form ->
                  new Command.TakePart(
                      form.person("person"), form.text("agency"), form.flag("contact")),
              "end-part",
              form -> new Command.EndPart(form.person("person"), form.text("agency")),
              "declare-conflict",
              form -> new Command.DeclareConflict(form.person("person"), reason(form)),
              "end-conflict",
              form -> new Command.EndConflict(form.person("person"), reason(form)),
              "declare",
              form -> new Command.Declare(form.person("person"), form.texts("declarations"))));

  private static final Map<String, AnswerAgreed.Reply> ACTS =
      WireCodes.all(AnswerAgreed.Reply.class);

  private AccessCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses a request for access to a case. Validation errors are collected in the form. */
  public static Command.AskAccess request(JsonRequest form) {
    return new Command.AskAccess(form.text("reference"), form.narrative("reason"));
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static Command.OnAccess read(JsonRequest form) {
    return form.oneOf("do", PARSERS, AccessCommandParser::placeholder).apply(form);
  }

  private static Command.OnAccess agree(JsonRequest form) {
    return new Command.AgreeOnAccess(
        form.person("person"),
        form.oneOf("answer", ACTS, AnswerAgreed.Reply.REFUSE),
        form.optionalDay("until"),
        reason(form));
  }

  private static Command.OnAccess placeholder(JsonRequest form) {
    form.ignoreUnknownFields();
    return new Command.EndAccess(new PersonId("nobody"), "");
  }

  private static String reason(JsonRequest form) {
    return form.optionalNarrative("reason").orElse("");
  }
}
