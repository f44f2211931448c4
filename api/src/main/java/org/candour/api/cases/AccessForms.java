package org.candour.api.cases;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;
import org.candour.journal.Happening.AnswerAgreed;
import org.candour.tenancy.PersonId;

/** Parses requests for case access commands. The {@code do} field selects the command. */
public final class AccessForms {
  private static final Map<String, Function<Form, Command.OnAccess>> FORMS =
      new TreeMap<>(
          Map.of(
              "agree-access",
              AccessForms::agree,
              "give-access",
              form -> new Command.GiveAccess(form.person("person"), form.day("until")),
              "refuse-access",
              form -> new Command.RefuseAccess(form.person("person"), reason(form)),
              "end-access",
              form -> new Command.EndAccess(form.person("person"), reason(form)),
              "take-part",
              form ->
                  new Command.TakePart(
                      form.person("person"), form.text("agency"), form.yes("contact")),
              "end-part",
              form -> new Command.EndPart(form.person("person"), form.text("agency")),
              "declare-conflict",
              form -> new Command.DeclareConflict(form.person("person"), reason(form)),
              "end-conflict",
              form -> new Command.EndConflict(form.person("person"), reason(form)),
              "declare",
              form -> new Command.Declare(form.person("person"), form.texts("declarations"))));

  private static final Map<String, AnswerAgreed.Reply> ACTS = Codes.all(AnswerAgreed.Reply.class);

  private AccessForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /** Parses a request for access to a case. Validation errors are collected in the form. */
  public static Command.AskAccess request(Form form) {
    return new Command.AskAccess(form.text("reference"), form.narrative("reason"));
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static Command.OnAccess read(Form form) {
    return form.oneOf("do", FORMS, AccessForms::nothing).apply(form);
  }

  private static Command.OnAccess agree(Form form) {
    return new Command.AgreeOnAccess(
        form.person("person"),
        form.oneOf("answer", ACTS, AnswerAgreed.Reply.REFUSE),
        form.optionalDay("until"),
        reason(form));
  }

  private static Command.OnAccess nothing(Form form) {
    form.anythingGoes();
    return new Command.EndAccess(new PersonId("nobody"), "");
  }

  private static String reason(Form form) {
    return form.optionalNarrative("reason").orElse("");
  }
}
