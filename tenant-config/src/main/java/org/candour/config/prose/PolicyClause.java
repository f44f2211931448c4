package org.candour.config.prose;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.rule.Rule;

/**
 * A rule and the statements that describe how the engine applies it here. Every statement belongs
 * to a rule.
 *
 * @param additionalRules the additional rules that the same section carries
 */
public record PolicyClause(
    Rule rule, List<Rule> additionalRules, List<PolicyStatement> statements) {
  public PolicyClause {
    additionalRules = List.copyOf(additionalRules);
    statements = List.copyOf(statements);
  }

  /** Returns the main rule followed by the additional ones. */
  public Stream<Rule> rules() {
    return Stream.concat(Stream.of(rule), additionalRules.stream());
  }

  /** Describes, for the reader of the policy, what the engine does when the rule is broken. */
  public static String describeEnforcement(Rule rule) {
    return switch (rule.level()) {
      case REFUSE -> "Required";
      case REFUSE_UNLESS_REASON ->
          "Required, unless a reason is given"
              + rule.setAside().map(authority -> " by the " + authority.displayText()).orElse("");
      case WARN -> "Flagged if not followed";
      case REMIND -> "Reminders only";
      case INFORM -> "For information";
    };
  }

  /** Describes where a rule comes from, and any reason for departing from it. */
  public static String describeSource(Rule rule) {
    return (rule.national() ? "National rule. " : "")
        + rule.departure().map(reason -> "Changed locally: “" + reason + "” ").orElse("")
        + rule.cites().displayText();
  }
}
