package org.candour.config.prose;

import java.util.List;
import java.util.function.UnaryOperator;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/**
 * Describes a step's time limits, each under its own rule, and who may extend them.
 *
 * @param stepName maps a step id to its display name
 */
record StepLimitDescriber(FrameworkDisplayNames naming, Step step, UnaryOperator<String> stepName) {
  private static final String TOPIC = "By when";

  void addTo(ClauseCollector step) {
    ClauseCollector clauses = step.forKey("limits");
    if (this.step.limits().isEmpty()) {
      clauses.addNotSet(this.step.rule(), TOPIC, "No day is set by this framework.");
    }
    this.step.limits().forEach(limit -> addTo(clauses, limit));
  }

  private void addTo(ClauseCollector clauses, TimeLimit limit) {
    RuleDescription of = limit.shape().describe(stepName);
    RuleDescription saying =
        new RuleDescription(
            of.says()
                + (limit.target()
                    ? " This is a target: passing it is shown, not called late."
                    : ""),
            of.parts());
    RuleDescription only = new ConditionDescriber(naming, limit.onlyWhen()).asSentence("");
    clauses.addStatement(
        limit.rule(),
        TOPIC,
        limit.onlyWhen().isPresent()
            ? new RuleDescription("In some cases only:", List.of(saying, only))
            : saying);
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
    String who = FrameworkDisplayNames.anyOf(extension.by());
    boolean sets = limit.shape() instanceof TimeLimitShape.SetByCase;
    clauses.addStatement(
        extension.rule(),
        TOPIC,
        (sets
                ? "It is for " + who + " to set the day"
                : who(extension.by()) + " may extend it" + (first ? "" : " further"))
            + extension.times().map(StepLimitDescriber::times).orElse("")
            + extension
                .upTo()
                .map(most -> ", by " + most.words() + " in all at the most")
                .orElse("")
            + (sets ? ", with a reason." : ", with a new day and a reason."));
  }

  private static String times(int most) {
    return most == 1 ? " once" : most == 2 ? " twice" : " " + most + " times";
  }

  private static String who(List<Owner> by) {
    return Sentence.capitalise(FrameworkDisplayNames.anyOf(by));
  }

  /** Explains that lateness is flagged and never refused, even if the rule's level is "refuse". */
  private static void late(ClauseCollector clauses, TimeLimit limit) {
    if (limit.rule().level() == Enforcement.REFUSE && isDeadline(limit)) {
      clauses.addStatement(
          limit.rule(),
          TOPIC,
          "What is done late is marked and never refused. A plan for a later day takes a reason.");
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
      clauses.addStatement(limit.rule(), TOPIC, "Nobody may extend it.");
    }
  }
}
