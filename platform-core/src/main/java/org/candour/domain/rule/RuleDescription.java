package org.candour.domain.rule;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A description of a rule for readers of the policy, with optional nested items.
 *
 * @param message a sentence, a sub-condition, or the lead-in to the nested list
 */
public record RuleDescription(String message, List<RuleDescription> parts) {
  public RuleDescription {
    parts = List.copyOf(parts);
  }

  /** Creates a description with no nested items. */
  public static RuleDescription of(String message) {
    return new RuleDescription(message, List.of());
  }

  /** Prefixes a lead-in, as in "It is met when all of these are so:". */
  public RuleDescription after(String beginning) {
    return parts.isEmpty()
        ? of(beginning + " this applies: " + message)
        : new RuleDescription(beginning + " " + message.replaceFirst(":$", " apply:"), parts);
  }

  /** Flattens the description to one line, with nested items in parentheses. */
  public String line() {
    return parts.isEmpty()
        ? message
        : message.replaceFirst(":$", "")
            + parts.stream()
                .map(RuleDescription::line)
                .collect(Collectors.joining("; ", " (", ")"));
  }
}
