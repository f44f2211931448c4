package org.candour.config.plain;

import java.util.List;
import java.util.function.UnaryOperator;
import org.candour.pathway.Owner;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Enforcement;
import org.candour.rule.Saying;
import org.candour.rule.Sentence;

/**
 * Describes a step's time limits, each under its own rule, and who may extend them.
 *
 * @param called maps a step id to its display name
 */
record StepLimits(Naming naming, Step step, UnaryOperator<String> called) {
  private static final String TOPIC = "By when";

  void into(Clauses step) {
    Clauses clauses = step.in("limits");
    if (this.step.limits().isEmpty()) {
      clauses.silent(this.step.rule(), TOPIC, "No day is set by this framework.");
    }
    this.step.limits().forEach(limit -> into(clauses, limit));
  }

  private void into(Clauses clauses, TimeLimit limit) {
    Saying of = limit.shape().saying(called);
    Saying saying =
        new Saying(
            of.says()
                + (limit.target()
                    ? " This is a target: passing it is shown, not called late."
                    : ""),
            of.parts());
    Saying only = new PlainCondition(naming, limit.onlyWhen()).said("");
    clauses.say(
        limit.rule(),
        TOPIC,
        limit.onlyWhen().isPresent()
            ? new Saying("In some cases only:", List.of(saying, only))
            : saying);
    limit
        .extension()
        .ifPresentOrElse(
            first ->
                first.inTurn().forEach(one -> extension(clauses, limit, one, one.equals(first))),
            () -> none(clauses, limit));
    late(clauses, limit);
  }

  private static void extension(
      Clauses clauses, TimeLimit limit, TimeLimit.Extension one, boolean first) {
    String who = Naming.anyOf(one.by());
    boolean sets = limit.shape() instanceof Shape.SetByCase;
    clauses.say(
        one.rule(),
        TOPIC,
        (sets
                ? "It is for " + who + " to set the day"
                : who(one.by()) + " may extend it" + (first ? "" : " further"))
            + one.times().map(StepLimits::times).orElse("")
            + one.upTo().map(most -> ", by " + most.words() + " in all at the most").orElse("")
            + (sets ? ", with a reason." : ", with a new day and a reason."));
  }

  private static String times(int most) {
    return most == 1 ? " once" : most == 2 ? " twice" : " " + most + " times";
  }

  private static String who(List<Owner> by) {
    return Sentence.start(Naming.anyOf(by));
  }

  /** Explains that lateness is flagged and never refused, even if the rule's level is "refuse". */
  private static void late(Clauses clauses, TimeLimit limit) {
    if (limit.rule().level() == Enforcement.REFUSE && due(limit)) {
      clauses.say(
          limit.rule(),
          TOPIC,
          "What is done late is marked and never refused. A plan for a later day takes a reason.");
    }
  }

  private static boolean due(TimeLimit limit) {
    return limit.shape().lastDay() && !limit.target();
  }

  /**
   * States that a deadline cannot be extended. Other kinds of limit are never extendable, so they
   * need no statement.
   */
  private static void none(Clauses clauses, TimeLimit limit) {
    if (due(limit)) {
      clauses.say(limit.rule(), TOPIC, "Nobody may extend it.");
    }
  }
}
