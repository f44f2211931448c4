package org.candour.api.retention;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;

/** The forms of a hold and of the erasure of a record, told apart by {@code do}. */
public final class RetentionForms {
  private static final Map<String, Function<Form, Command.OnRetention>> FORMS =
      new TreeMap<>(
          Map.of(
              "place-hold", form -> new Command.PlaceHold(form.narrative("reason")),
              "lift-hold", form -> new Command.LiftHold(form.narrative("reason")),
              "erase-record", RetentionForms::erase));

  private RetentionForms() {}

  /** The command in this form; faults go to the form. */
  public static Command.OnRetention read(Form form) {
    return form.oneOf("do", FORMS, RetentionForms::nothing).apply(form);
  }

  private static Command.OnRetention erase(Form form) {
    form.oneOf("confirm", Map.of("cannot be undone", true), true);
    return new Command.EraseRecord();
  }

  /** Stands in where {@code do} is at fault, so that the form is refused for that alone. */
  private static Command.OnRetention nothing(Form form) {
    form.anythingGoes();
    return new Command.PlaceHold("");
  }
}
