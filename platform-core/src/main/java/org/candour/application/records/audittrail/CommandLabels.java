package org.candour.application.records.audittrail;

import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandLabel;
import org.candour.application.common.command.SealedTypes;
import org.candour.application.common.command.StoredNames;

/** Looks up a {@link CommandLabel} by the command's stored name, for the list of refusals. */
final class CommandLabels {
  private static final Map<String, String> LABELS =
      SealedTypes.leaves(Command.class)
          .filter(type -> type.isAnnotationPresent(CommandLabel.class))
          .collect(
              Collectors.toUnmodifiableMap(
                  StoredNames::of, type -> type.getAnnotation(CommandLabel.class).value()));

  private CommandLabels() {}

  /** Returns the description of a command, or its stored name if it has none. */
  static String label(String operation) {
    return LABELS.getOrDefault(operation, operation);
  }
}
