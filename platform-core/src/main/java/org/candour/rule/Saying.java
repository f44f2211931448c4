package org.candour.rule;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A description of a rule for readers of the policy, with optional nested items.
 *
 * @param says a sentence, a sub-condition, or the lead-in to the nested list
 */
public record Saying(String says, List<Saying> parts) {
  public Saying {
    parts = List.copyOf(parts);
  }

  /** Creates a description with no nested items. */
  public static Saying of(String says) {
    return new Saying(says, List.of());
  }

  /** Prefixes a lead-in, as in "It is met when all of these are so:". */
  public Saying after(String beginning) {
    return parts.isEmpty()
        ? of(beginning + " this is so: " + says)
        : new Saying(beginning + " " + says.replaceFirst(":$", " are so:"), parts);
  }

  /** Flattens the description to one line, with nested items in parentheses. */
  public String line() {
    return parts.isEmpty()
        ? says
        : says.replaceFirst(":$", "")
            + parts.stream().map(Saying::line).collect(Collectors.joining("; ", " (", ")"));
  }
}
