package org.candour.engine.progress;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepLabels.Stage;
import org.candour.engine.assessment.CarriedDecision;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewStage.State;

/** Groups a review's steps into stages and works out the state of each. */
record StageCalculator(ReviewStatus review, Optional<ReviewOutcome> outcome) {
  private static final String REFERRAL = "Referral";
  private static final Stage RETURNS = new Stage("Agency returns", 0);
  private static final Stage DECISION = new Stage("Decision", 1);
  private static final Stage REVIEW = new Stage("Review", 2);

  /**
   * A stage with the steps that the status includes.
   *
   * @param partial whether any of its steps is hidden or lacks its report, so that it is not known
   *     to be finished
   */
  private record Group(String name, List<StepStatus> steps, boolean partial) {
    boolean isFinished() {
      return !partial && steps.stream().allMatch(StepStatus::isDone);
    }

    boolean hasRecord() {
      return steps.stream()
          .anyMatch(
              s -> s.state() == StepStatus.State.MET || s.overtaken() || !s.byAgency().isEmpty());
    }

    /** Whether the review has got this far: it has finished the stage, or made a decision in it. */
    boolean isReached() {
      return (isFinished() && steps.stream().anyMatch(step -> step.state() == StepStatus.State.MET))
          || steps.stream()
              .anyMatch(
                  step ->
                      step.step() instanceof Step.Decision && step.state() == StepStatus.State.MET);
    }

    /** Whether anything but answers from agencies is outstanding. */
    boolean hasOwnWork() {
      return steps.stream()
          .anyMatch(step -> !step.isDone() && !(step.step().owner() instanceof Owner.ByAgency));
    }

    boolean makesActions() {
      return steps.stream().anyMatch(step -> step.step().items().fills(StepItems.Makes.ACTIONS));
    }

    boolean isActionable() {
      return steps.stream().anyMatch(ReviewProgress::isActionable);
    }
  }

  static boolean declaresStages(ReviewType type) {
    return type.steps().stream().anyMatch(step -> step.labels().stage().isPresent());
  }

  List<ReviewStage> stages() {
    List<Group> groups = groups();
    if (groups.isEmpty()) {
      return List.of();
    }
    int current = current(groups).orElse(-1);
    List<ReviewStage> stages = new ArrayList<>();
    stages.add(new ReviewStage(REFERRAL, State.COMPLETED, List.of()));
    boolean beforeDecision = true;
    for (int i = 0; i < groups.size(); i++) {
      Group group = groups.get(i);
      beforeDecision &= !holdsMainDecision(group);
      State own = beforeDecision && askedNoAgency(group) ? State.NOT_NEEDED : state(group);
      State state = i == current ? State.CURRENT : own;
      // Any review can have actions, even if the policy has no task for them.
      boolean elsewhere =
          group.steps().stream().anyMatch(CarriedDecision::isSettled)
              || (!beforeDecision && handsOver());
      if (state != State.NOT_NEEDED || !(group.makesActions() || elsewhere)) {
        stages.add(new ReviewStage(group.name(), state, group.steps()));
      }
    }
    return stages;
  }

  /** Whether its outcome opens another review, in which the later stages will happen. */
  private boolean handsOver() {
    return outcome.isPresent()
        && review.steps().stream()
            .anyMatch(
                step ->
                    step.step().opens().isPresent() && step.state() != StepStatus.State.NOT_ASKED);
  }

  private boolean holdsMainDecision(Group group) {
    return PathwayOutline.of(review.type()).mainDecisions().stream()
        .anyMatch(main -> group.steps().stream().anyMatch(s -> s.step().id().equals(main.id())));
  }

  /** Whether a stage that gathers returns is over without any having been asked for. */
  private static boolean askedNoAgency(Group group) {
    List<StepStatus> returns =
        group.steps().stream()
            .filter(step -> step.step().owner() instanceof Owner.ByAgency)
            .toList();
    return group.isFinished()
        && !returns.isEmpty()
        && returns.stream().allMatch(step -> step.agencies().isEmpty() && !step.doneOutside());
  }

  private static State state(Group group) {
    if (group.isFinished()) {
      return group.hasRecord() ? State.COMPLETED : State.NOT_NEEDED;
    }
    return group.hasRecord() ? State.IN_PROGRESS : State.NOT_STARTED;
  }

  /**
   * Work left over from an earlier stage does not hold the review there. It becomes current again
   * only when no later stage has anything to do, and never if it comes before the decision.
   */
  private Optional<Integer> current(List<Group> groups) {
    int decided =
        IntStream.range(0, groups.size())
            .filter(i -> holdsOutcome(groups.get(i)))
            .findFirst()
            .orElse(0);
    int reached =
        IntStream.range(decided, groups.size())
            .filter(i -> groups.get(i).isReached())
            .max()
            .orElse(decided);
    return firstUnfinished(groups, reached, group -> group.isActionable() || awaitsScreening(group))
        .or(
            () ->
                firstUnfinished(
                    groups, decided, group -> group.isActionable() && group.hasOwnWork()))
        .or(() -> firstUnfinished(groups, reached, group -> true));
  }

  /** Whether its returns wait for a decision or approval that is in no stage. */
  private boolean awaitsScreening(Group group) {
    return group.steps().stream()
        .filter(
            returns ->
                returns.state() == StepStatus.State.WAITS
                    && returns.step().owner() instanceof Owner.ByAgency)
        .anyMatch(
            returns ->
                review.steps().stream()
                    .filter(ReviewProgress::isActionable)
                    .map(StepStatus::step)
                    .anyMatch(
                        gate ->
                            !(gate instanceof Step.Obligation)
                                && gate.labels().stage().isEmpty()
                                && review.type().precedes(gate.id(), returns.step().id())));
  }

  private boolean holdsOutcome(Group group) {
    return outcome
        .map(made -> made.decision().step().id())
        .filter(id -> group.steps().stream().anyMatch(status -> status.step().id().equals(id)))
        .isPresent();
  }

  private static Optional<Integer> firstUnfinished(
      List<Group> groups, int from, Predicate<Group> condition) {
    for (int i = from; i < groups.size(); i++) {
      if (!groups.get(i).isFinished() && condition.test(groups.get(i))) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  static Map<Stage, List<Step>> stepsByStage(ReviewType type) {
    boolean declared = declaresStages(type);
    List<Step.Decision> decisions = declared ? List.of() : ReviewOutcome.mainDecisions(type);
    Map<Stage, List<Step>> byStage = new TreeMap<>(Comparator.comparingInt(Stage::position));
    for (Step step : type.steps()) {
      (declared ? step.labels().stage() : inferredStage(type, step, decisions))
          .ifPresent(stage -> byStage.computeIfAbsent(stage, s -> new ArrayList<>()).add(step));
    }
    return Collections.unmodifiableMap(byStage);
  }

  private List<Group> groups() {
    List<Group> groups = new ArrayList<>();
    PathwayOutline.of(review.type())
        .stages()
        .forEach(
            (stage, all) -> {
              List<Step> steps =
                  stage.equals(REVIEW) && !declaresStages(review.type())
                      ? outcome.map(made -> stepsOfReview(made, all)).orElse(all)
                      : all;
              List<StepStatus> known = review.statusesOf(steps);
              boolean lacksReport =
                  !review.withoutReport().isEmpty()
                      && steps.stream().map(Step::id).anyMatch(review.withoutReport()::contains);
              groups.add(
                  new Group(stage.name(), known, lacksReport || known.size() < steps.size()));
            });
    return groups;
  }

  /** A review that has no steps under its own outcome is made of those that follow any outcome. */
  private List<Step> stepsOfReview(ReviewOutcome made, List<Step> underOutcomes) {
    if (holdsNoReviewHere(made)) {
      return List.of();
    }
    ReviewType type = review.type();
    Step.Decision decision = (Step.Decision) made.decision().step();
    boolean hasNoneOfItsOwn =
        decision.option(made.option()).filter(DecisionOption::holdsReview).isPresent()
            && review.statusesOf(underOutcomes).stream()
                .allMatch(step -> step.state() == StepStatus.State.NOT_ASKED);
    if (!hasNoneOfItsOwn) {
      return underOutcomes;
    }
    List<Step> deciding = PathwayOutline.of(type).stages().getOrDefault(DECISION, List.of());
    return type.steps().stream()
        .filter(step -> type.from(decision.id()).contains(step.id()) && !deciding.contains(step))
        .toList();
  }

  /** The steps that close a referral, or hand it to another type of review, are not a review. */
  private boolean holdsNoReviewHere(ReviewOutcome made) {
    Step.Decision decision = (Step.Decision) made.decision().step();
    boolean declined =
        decision
            .option(made.option())
            .filter(option -> !option.concepts().isEmpty() && !option.holdsReview())
            .isPresent();
    return declined
        || review.type().steps().stream()
            .filter(step -> step.opens().isPresent())
            .flatMap(step -> step.guard().prerequisites())
            .anyMatch(
                after ->
                    after.step().equals(decision.id()) && after.outcomes().contains(made.option()));
  }

  /**
   * Places a step of a framework that names no stages: agencies answer, a decision is made and
   * endorsed, and whatever depends on the option chosen is the review.
   */
  private static Optional<Stage> inferredStage(
      ReviewType type, Step step, List<Step.Decision> decisions) {
    if (decisions.isEmpty()) {
      return Optional.empty();
    }
    Set<String> ids = Set.copyOf(decisions.stream().map(Step::id).toList());
    if (ids.contains(step.id())
        || (step instanceof Step.Endorsement endorsement && ids.contains(endorsement.of()))) {
      return Optional.of(DECISION);
    }
    boolean dependsOnOption =
        type.steps().stream()
            .filter(
                first ->
                    first
                        .guard()
                        .prerequisites()
                        .anyMatch(
                            after -> ids.contains(after.step()) && !after.outcomes().isEmpty()))
            .anyMatch(first -> type.from(first.id()).contains(step.id()));
    if (dependsOnOption) {
      return Optional.of(REVIEW);
    }
    boolean gathers =
        type.steps().stream()
            .filter(returns -> returns.owner() instanceof Owner.ByAgency)
            .filter(returns -> ids.stream().noneMatch(id -> type.precedes(id, returns.id())))
            .anyMatch(returns -> type.from(step.id()).contains(returns.id()));
    return gathers ? Optional.of(RETURNS) : Optional.empty();
  }
}
