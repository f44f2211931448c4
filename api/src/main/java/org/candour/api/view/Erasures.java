package org.candour.api.view;

import java.util.List;
import java.util.Map;
import org.candour.api.json.Form;
import org.candour.casework.command.Command;

/**
 * Parses a request to erase personal data from any journal. Erasure is irreversible, so the request
 * must confirm it explicitly.
 */
public final class Erasures {
  private Erasures() {}

  /** Parses the command. Validation errors are collected in the form. */
  public static Command.Erase read(Form form) {
    List<Command.Erase.Answer> values =
        form.forms(
            "values", one -> new Command.Erase.Answer(one.place("place"), one.text("field")));
    if (values.isEmpty()) {
      form.fault("values", "is missing or empty.", "Name at least one answer to erase.");
    }
    String reason = form.narrative("reason");
    form.oneOf("confirm", Map.of("cannot be undone", true), true);
    return new Command.Erase(values, reason);
  }
}
