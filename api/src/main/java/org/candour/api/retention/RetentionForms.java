package org.candour.api.retention;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;

/**
 * Parses requests to place or lift a hold or to erase a record. The {@code do} field selects the
 * command.
 */
public final class RetentionForms {
  private static final Map<String, Function<Form, Command.OnRetention>> FORMS =
      new TreeMap<>(
          Map.of(
              "place-hold", form -> new Command.PlaceHold(form.narrative("reason")),
              "lift-hold", form -> new Command.LiftHold(form.narrative("reason")),
              "erase-record", RetentionForms::erase));

  private RetentionForms() {}

  /** Parses the command. Validation errors are collected in the form. */
  public static Command.OnRetention read(Form form) {
    return form.oneOf("do", FORMS, RetentionForms::nothing).apply(form);
  }

  private static Command.OnRetention erase(Form form) {
    form.oneOf("confirm", Map.of("cannot be undone", true), true);
    return new Command.EraseRecord();
  }

  /** Returns a placeholder when {@code do} is invalid, so that only that error is reported. */
  private static Command.OnRetention nothing(Form form) {
    form.anythingGoes();
    return new Command.PlaceHold("");
  }
}
