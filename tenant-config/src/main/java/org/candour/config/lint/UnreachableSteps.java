package org.candour.config.lint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;

/** Finds the steps of a review type that no case can reach, or that a closing decision drops. */
public final class UnreachableSteps {
  private UnreachableSteps() {}

  /**
   * A step that is not asked for when its author probably expects it to be.
   *
   * @param never whether no case can reach it; otherwise only the closing outcomes drop it
   * @param why the reason, as a clause without a full stop
   * @param closedBy the id of the step whose outcome ends the review first; empty for other causes
   */
  public record Finding(String step, boolean never, String why, Optional<String> closedBy) {}

  /** Returns the findings by step id, in framework order. The review type need not be valid. */
  public static Map<String, Finding> in(ReviewType review) {
    Map<String, String> impossible = UnreachableStepCheck.reasons(review);
    Map<String, Finding> found = new LinkedHashMap<>();
    for (Step step : review.steps()) {
      Optional.ofNullable(impossible.get(step.id()))
          .map(why -> new Finding(step.id(), true, why, Optional.empty()))
          .or(() -> dropped(review, step))
          .ifPresent(finding -> found.put(step.id(), finding));
    }
    return found;
  }

  static Optional<Finding> dropped(ReviewType review, Step step) {
    return step.guard().evenWhenClosed()
        ? Optional.empty()
        : review.steps().stream()
            .filter(closer -> closer.mayClose() && review.precedes(closer.id(), step.id()))
            .filter(closer -> !(step instanceof Step.Endorsement e && e.of().equals(closer.id())))
            .flatMap(closer -> droppedBy(review, step, closer).stream())
            .findFirst();
  }

  /**
   * A step further down the pathway, or on the branch of another decision, is expected to end with
   * the review, so it is reported only if it follows nothing but closing outcomes.
   */
  private static Optional<Finding> droppedBy(ReviewType review, Step step, Step closer) {
    List<String> closing = new ArrayList<>();
    boolean never = step.guard().either().stream().allMatch(way -> isAfter(review, closer, way));
    for (String outcome : StepGraph.outcomeIds(closer)) {
      if (StepGraph.follows(review, step, closer, outcome)) {
        if (closer.effect(outcome).closes()) {
          closing.add("“" + label(closer, outcome) + "”");
        } else {
          never = false;
        }
      }
    }
    List<After> ways =
        step.guard().prerequisites().filter(way -> isAfter(review, closer, way)).toList();
    boolean onOtherBranch =
        step.guard()
            .prerequisites()
            .anyMatch(way -> !way.step().equals(closer.id()) && !way.outcomes().isEmpty());
    boolean direct =
        !onOtherBranch && ways.stream().allMatch(way -> way.step().equals(closer.id()));
    if (closing.isEmpty() || ways.isEmpty() || !(never || direct)) {
      return Optional.empty();
    }
    String why =
        "the review ends first when “" + closer.name() + "” is " + String.join(" or ", closing);
    return Optional.of(new Finding(step.id(), never, why, Optional.of(closer.id())));
  }

  private static boolean isAfter(ReviewType review, Step closer, After way) {
    return review.from(closer.id()).contains(way.step());
  }

  /** Returns the name of one of a step's options or outcomes. */
  public static String label(Step step, String outcome) {
    return Option.labelOf(StepGraph.outcomes(step), outcome);
  }
}
