package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Offer;

/** How one case tends to go: whether it leads to a full review, and how often it meets trouble. */
final class Plot {
  /** Which outcomes people prefer. */
  enum Depth {
    /** Those that lead to the least work. */
    SHALLOW,
    ANY,
    /** A learning review if there can be one, and otherwise the most work. */
    LEARNING,
    /** Those that lead to the most. */
    DEEP
  }

  private final Dice dice;
  private final Depth depth;
  private final List<String> favourites;
  private final Set<String> affirmed = new HashSet<>();
  private int setbacksLeft = 3;

  Plot(Dice dice, Depth depth) {
    this(dice, depth, Optional.empty());
  }

  /**
   * @param favourite an outcome or coded answer that people choose wherever it is offered
   */
  Plot(Dice dice, Depth depth, Optional<String> favourite) {
    this(dice, depth, favourite.stream().toList());
  }

  Plot(Dice dice, Depth depth, List<String> favourites) {
    this.dice = dice;
    this.depth = depth;
    this.favourites = List.copyOf(favourites);
  }

  /** Makes people answer yes whenever a step asks for this fact. */
  void affirm(String fact) {
    affirmed.add(fact);
  }

  boolean affirms(String fact) {
    return affirmed.contains(fact);
  }

  Optional<String> favourite(List<String> offered) {
    return favourites.stream().filter(offered::contains).findFirst();
  }

  /** Decides whether work is sent back or disputed now. A case has few setbacks, so it can end. */
  boolean setback() {
    boolean now = setbacksLeft > 0 && dice.oneIn(4);
    if (now) {
      setbacksLeft--;
    }
    return now;
  }

  /** Returns a step's outcomes in order of preference, or one blank if it has none. */
  List<String> outcomes(ReviewType type, Step step, List<Offer.Choice> choices) {
    return choices.isEmpty()
        ? List.of("")
        : preferred(type, step, choices.stream().map(Offer.Choice::id).toList());
  }

  List<String> preferred(ReviewType type, Step step, List<String> ids) {
    boolean back = ids.stream().anyMatch(id -> goesBack(step, id)) && setback();
    Comparator<String> order =
        Comparator.comparing((String id) -> goesBack(step, id) != back)
            .thenComparing(id -> opensAnother(type, step, id));
    List<String> outcomes =
        (depth == Depth.DEEP || depth == Depth.LEARNING) && step instanceof Step.Obligation
            ? new ArrayList<>(ids)
            : dice.shuffled(ids);
    outcomes.sort(
        switch (depth) {
          case SHALLOW -> order.thenComparingLong(id -> work(type, step, id));
          case ANY -> order;
          case LEARNING ->
              order
                  .thenComparing(id -> !isLearningReview(step, id))
                  .thenComparingLong(id -> -work(type, step, id));
          case DEEP -> order.thenComparingLong(id -> -work(type, step, id));
        });
    return favourite(ids).map(List::of).orElse(outcomes);
  }

  /** The checks of single rows expect one review in a case, so only a favourite opens another. */
  private static boolean opensAnother(ReviewType type, Step step, String outcome) {
    return type.steps().stream()
        .filter(later -> later.opens().isPresent())
        .flatMap(later -> later.guard().prerequisites())
        .anyMatch(after -> after.step().equals(step.id()) && after.outcomes().contains(outcome));
  }

  private static boolean isLearningReview(Step step, String outcome) {
    return step instanceof Step.Decision decision
        && decision
            .option(outcome)
            .filter(option -> option.concepts().contains("learning-review"))
            .isPresent();
  }

  private static boolean goesBack(Step step, String outcome) {
    return !step.effect(outcome).reopens().isEmpty()
        || (step instanceof Step.Endorsement endorsement
            && endorsement
                .outcome(outcome)
                .filter(
                    found ->
                        found.effect() == EndorsementOutcome.Effect.RETURNS
                            || found.instead().isPresent())
                .isPresent());
  }

  /** Counts the steps that follow from this outcome in particular. */
  private static long work(ReviewType type, Step step, String outcome) {
    if (step.effect(outcome).closes()) {
      return -1;
    }
    return type.steps().stream()
        .filter(
            later ->
                later
                    .guard()
                    .prerequisites()
                    .anyMatch(
                        after ->
                            after.step().equals(step.id()) && after.outcomes().contains(outcome)))
        .flatMap(later -> type.from(later.id()).stream())
        .distinct()
        .count();
  }
}
