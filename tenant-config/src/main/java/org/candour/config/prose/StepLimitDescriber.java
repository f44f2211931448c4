package org.candour.config.prose;

import java.util.List;
import java.util.function.UnaryOperator;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * Describes a step's time limits, each under its own rule, and who may extend them.
 *
 * @param stepName maps a step id to its display name
 */
record StepLimitDescriber(
    FrameworkDisplayNames displayNames, Step step, UnaryOperator<String> stepName) {
  private static final String TOPIC = "Deadline";

  void addTo(ClauseCollector step) {
    ClauseCollector clauses = step.forKey("limits");
    if (this.step.limits().isEmpty()) {
      clauses.addNotSet(this.step.rule(), TOPIC, "A deadline is not set in the policy.");
    }
    this.step.limits().forEach(limit -> addTo(clauses, limit));
  }

  private void addTo(ClauseCollector clauses, TimeLimit limit) {
    RuleDescription of = limit.shape().describe(stepName);
    RuleDescription description =
        new RuleDescription(
            of.message()
                + (limit.target()
                    ? " This is a target, so missing it is shown but does not count as overdue."
                    : ""),
            of.parts());
    RuleDescription only = new ConditionDescriber(displayNames, limit.onlyWhen()).asSentence("");
    clauses.addStatement(
        limit.rule(),
        TOPIC,
        limit.onlyWhen().isPresent()
            ? new RuleDescription("In some cases only:", List.of(description, only))
            : description);
    limit
        .extension()
        .ifPresentOrElse(
            first ->
                first
                    .chain()
                    .forEach(
                        extension -> extension(clauses, limit, extension, extension.equals(first))),
            () -> addNoExtension(clauses, limit));
    late(clauses, limit);
  }

  private static void extension(
      ClauseCollector clauses, TimeLimit limit, TimeLimit.Extension extension, boolean first) {
    String approvers = FrameworkDisplayNames.anyOf(extension.by());
    String mayExtend = first ? " may extend it" : " may extend it further";
    boolean sets = limit.shape() instanceof TimeLimitShape.SetByCase;
    clauses.addStatement(
        extension.rule(),
        TOPIC,
        (sets ? "The deadline is set by " + approvers : approvers(extension.by()) + mayExtend)
            + extension.times().map(maximum -> " " + Plural.times(maximum)).orElse("")
            + extension
                .ceiling()
                .map(maximum -> ", by up to " + maximum.displayText() + " in total")
                .orElse("")
            + (sets ? ", giving a reason." : ", giving a new date and a reason."));
  }

  private static String approvers(List<Owner> by) {
    return Sentence.capitalise(FrameworkDisplayNames.anyOf(by));
  }

  /** Explains that lateness is flagged and never refused, even if the rule's level is "refuse". */
  private static void late(ClauseCollector clauses, TimeLimit limit) {
    if (limit.rule().level() == Enforcement.REFUSE && isDeadline(limit)) {
      clauses.addStatement(
          limit.rule(),
          TOPIC,
          "Late work is accepted and flagged. A reason must be given to plan it for a"
              + " later date.");
    }
  }

  private static boolean isDeadline(TimeLimit limit) {
    return limit.shape().hasDeadline() && !limit.target();
  }

  /**
   * States that a deadline cannot be extended. Other kinds of limit are never extendable, so they
   * need no statement.
   */
  private static void addNoExtension(ClauseCollector clauses, TimeLimit limit) {
    if (isDeadline(limit)) {
      clauses.addStatement(limit.rule(), TOPIC, "This deadline cannot be extended.");
    }
  }
}
