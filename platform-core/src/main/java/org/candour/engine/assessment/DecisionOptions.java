package org.candour.engine.assessment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.pathway.WeightedCriterion.Strength;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;

/** Lists a decision's options, each with the reason, if any, why the case's facts rule it out. */
public record DecisionOptions(Facts facts, Optional<ReviewType> type) {
  private static final String NO_FURTHER_ACTION = "no-further-action";
  private static final String AGAINST = "” goes against the policy in this case";

  /** Considers only each option's own condition. */
  public DecisionOptions(Facts facts) {
    this(facts, Optional.empty());
  }

  /** Also considers the criteria of the decision's type of review. */
  public DecisionOptions(Facts facts, ReviewType type) {
    this(facts, Optional.of(type));
  }

  public List<Offer.Choice> of(Step.Decision decision) {
    return decision.options().stream().map(option -> choice(decision, option)).toList();
  }

  /**
   * Lists the options before the decision's own questions are answered. Those answers replace the
   * facts.
   */
  public List<Offer.Choice> beforeAnswers(Step.Decision decision) {
    Optional<String> note = Optional.of("Whether the policy allows this depends on your answers.");
    return decision.options().stream()
        .map(
            option ->
                dependsOnAnswers(decision, option)
                    ? new Offer.Choice(
                        option.id(),
                        option.label(),
                        List.of(),
                        refusalNote(decision, option)
                            .or(() -> flagNote(decision, option))
                            .or(() -> note))
                    : withCaution(decision, option))
        .toList();
  }

  /** Warns of the local criteria that the decision's own answers could set against an option. */
  private Offer.Choice withCaution(Step.Decision decision, DecisionOption option) {
    Offer.Choice choice = choice(decision, option);
    List<String> conditions =
        type.stream()
            .flatMap(review -> review.tests().stream())
            .filter(test -> !test.rule().national() && asks(decision, option, test))
            .filter(test -> canOppose(decision, option, test) || isRuledOutBy(option, test))
            .map(DecisionOptions::finding)
            .toList();
    if (conditions.isEmpty() || choice.note().isPresent() || !choice.refused().isEmpty()) {
      return choice;
    }
    String note =
        "If your answers show that %s, this goes against the policy and the decision will be flagged."
            .formatted(Sentence.or(conditions));
    return new Offer.Choice(option.id(), option.label(), List.of(), Optional.of(note));
  }

  /** Warns of the criteria by which the decision's own answers could have an option refused. */
  private Optional<String> refusalNote(Step.Decision decision, DecisionOption option) {
    List<String> conditions =
        type.stream()
            .flatMap(review -> review.tests().stream())
            .filter(test -> isRuledOutBy(option, test) && asks(decision, option, test))
            .map(DecisionOptions::finding)
            .toList();
    if (conditions.isEmpty() || onlyWarns(decision, option)) {
      return Optional.empty();
    }
    String consequence =
        needsReason(decision, option)
            ? "this goes against the policy and can be chosen only with a reason"
            : "this cannot be chosen";
    return Optional.of(
        "If your answers show that %s, %s.".formatted(Sentence.or(conditions), consequence));
  }

  private boolean asks(Step.Decision decision, DecisionOption option, WeightedCriterion test) {
    return decision.questions().stream()
        .filter(question -> question.applies(option.id(), facts))
        .anyMatch(question -> test.criterion().factIds().anyMatch(question.field().id()::equals));
  }

  /** Whether the option's own condition cites a mandatory criterion, as the builder writes it. */
  private static boolean isRuledOutBy(DecisionOption option, WeightedCriterion test) {
    return test.strength() == Strength.MANDATORY
        && option.onlyWhen().isPresent()
        && option.rule().map(Rule::id).equals(Optional.of(test.rule().id()));
  }

  private static String finding(WeightedCriterion test) {
    return "“"
        + test.name()
        + (test.strength() == Strength.MUST_MEET ? "” is not met" : "” is met");
  }

  /** Returns the flag for going against the policy. It is permanent, so quotes no case details. */
  public String flag(Step.Decision decision, DecisionOption option) {
    return "“"
        + option.label()
        + AGAINST
        + answered(Strength.MANDATORY, Answer.YES)
            .filter(test -> isRuledOutBy(option, test))
            .findFirst()
            .or(() -> opposing(decision, option))
            .map(test -> ", under the criterion “" + test.name() + "”")
            .orElse("")
        + ".";
  }

  /** Whether a flag is one that {@link #flag} wrote. */
  public static boolean isAgainstPolicy(EntryFlag flag) {
    return (flag.kind() == EntryFlag.Kind.NOTE || flag.kind() == EntryFlag.Kind.OVERRIDDEN)
        && flag.says().contains(AGAINST);
  }

  private boolean dependsOnAnswers(Step.Decision decision, DecisionOption option) {
    if (option.onlyWhen().isEmpty() || onlyWarns(decision, option)) {
      return false;
    }
    Criterion condition = option.onlyWhen().get();
    Map<String, Value> unanswered = new HashMap<>();
    decision.questions().stream()
        .filter(question -> question.applies(option.id(), facts))
        .forEach(question -> unanswered.put(question.field().id(), new Value.NotKnown()));
    Answer answer = condition.evaluate(facts.with(unanswered)).answer();
    return condition.factIds().anyMatch(unanswered::containsKey)
        && (answer == Answer.NOT_KNOWN
            || (answer == Answer.YES && refusalNote(decision, option).isPresent()));
  }

  /** Returns an option as it is offered in this case. */
  public Offer.Choice choice(Step.Decision decision, DecisionOption option) {
    List<Reason> refused = refusal(decision, option).stream().toList();
    return new Offer.Choice(
        option.id(),
        option.label(),
        refused,
        refused.isEmpty() ? flagNote(decision, option) : Optional.empty());
  }

  private Optional<String> flagNote(Step.Decision decision, DecisionOption option) {
    return warning(decision, option)
        .map(reason -> reason.message() + " If you choose it, the decision will be flagged.");
  }

  /** Returns why an option cannot be chosen in this case. */
  public Optional<Reason> refusal(Step.Decision decision, DecisionOption option) {
    return onlyWarns(decision, option) ? Optional.empty() : unavailableReason(decision, option);
  }

  /** Returns why choosing an option would be flagged: its own condition, or else a criterion. */
  public Optional<Reason> warning(Step.Decision decision, DecisionOption option) {
    return (onlyWarns(decision, option)
            ? unavailableReason(decision, option)
            : Optional.<Reason>empty())
        .or(
            () ->
                opposing(decision, option)
                    .map(
                        test ->
                            Reason.of(
                                test.rule().at(Enforcement.WARN),
                                "option",
                                "“"
                                    + option.label()
                                    + AGAINST
                                    + ", because "
                                    + finding(test)
                                    + ".")));
  }

  /** National criteria say when a review is required. They never count against holding one. */
  private Optional<WeightedCriterion> opposing(Step.Decision decision, DecisionOption option) {
    List<WeightedCriterion> mandatory = answered(Strength.MANDATORY, Answer.YES).toList();
    Stream<WeightedCriterion> found =
        mandatory.isEmpty()
            ? Stream.concat(
                answered(Strength.MUST_MEET, Answer.NO), answered(Strength.EXCLUDES, Answer.YES))
            : mandatory.stream();
    return found.filter(test -> canOppose(decision, option, test)).findFirst();
  }

  private boolean canOppose(Step.Decision decision, DecisionOption option, WeightedCriterion test) {
    boolean local = !test.rule().national();
    if (test.strength() == Strength.MANDATORY) {
      return option.concepts().contains(NO_FURTHER_ACTION)
          || (local && declinesReview(decision, option));
    }
    return (test.strength() == Strength.MUST_MEET || test.strength() == Strength.EXCLUDES)
        && option.holdsReview()
        && local
        && test.rule().level().compareTo(Enforcement.WARN) <= 0;
  }

  /** Whether it settles the question of a review, and neither holds one nor starts another. */
  private boolean declinesReview(Step.Decision decision, DecisionOption option) {
    boolean decidesOnReview =
        decision.options().stream()
            .anyMatch(other -> other.holdsReview() || other.concepts().contains(NO_FURTHER_ACTION));
    return decidesOnReview
        && !option.concepts().isEmpty()
        && !option.goesBack()
        && !option.holdsReview()
        && type.filter(review -> StepGraph.startsAnother(review, decision, option.id())).isEmpty();
  }

  private Stream<WeightedCriterion> answered(Strength strength, Answer answer) {
    return type.stream()
        .flatMap(review -> review.tests().stream())
        .filter(
            test ->
                test.strength() == strength && test.criterion().evaluate(facts).answer() == answer);
  }

  /** Returns whether a reason lets the option be chosen when its condition does not hold. */
  public static boolean needsReason(Step.Decision decision, DecisionOption option) {
    return option.rule().orElse(decision.rule()).level() == Enforcement.REFUSE_UNLESS_REASON;
  }

  /** Returns whether the option can be chosen even when its condition does not hold. */
  public static boolean onlyWarns(Step.Decision decision, DecisionOption option) {
    return option.rule().orElse(decision.rule()).level().compareTo(Enforcement.WARN) >= 0;
  }

  /**
   * Returns why an option cannot be chosen in this case. An option that depends on an unknown fact
   * is unavailable too, unless its rule only warns.
   */
  private Optional<Reason> unavailableReason(Step.Decision decision, DecisionOption option) {
    return option
        .onlyWhen()
        .map(c -> c.evaluate(facts))
        .filter(
            f -> onlyWarns(decision, option) ? f.answer() == Answer.NO : f.answer() != Answer.YES)
        .map(f -> unavailableReason(decision, option, f));
  }

  private static Reason unavailableReason(
      Step.Decision decision, DecisionOption option, Finding finding) {
    boolean no = finding.answer() == Answer.NO;
    String message =
        "“"
            + option.label()
            + (onlyWarns(decision, option) ? "” goes against the policy" : "” cannot be chosen")
            + " in this case"
            + (no ? ", because " : " while ")
            + finding.why()
            + ".";
    return Reason.of(option.rule().orElse(decision.rule()), "option", message)
        .withRemedy(
            no ? "Select a different option." : "Add this information to the case details.");
  }
}
