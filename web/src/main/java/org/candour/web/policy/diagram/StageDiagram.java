package org.candour.web.policy.diagram;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.ReviewStage;
import org.candour.web.policy.diagram.Diagram.Card;

/**
 * View model of a pathway, as the stages that its cases show. Each stage expands to its steps, so
 * that a long pathway opens on one screen.
 *
 * @param others the steps that are in no stage, if there are any
 */
public record StageDiagram(List<Stage> stages, List<Stage> others) {
  /** A stage, with its steps in reading order. */
  public record Stage(String name, List<Group> groups) {
    public int size() {
      return groups.stream().mapToInt(group -> group.cards().size()).sum();
    }
  }

  /**
   * The steps of a stage that start together.
   *
   * @param caption says when; empty for the referral
   */
  public record Group(String caption, List<Card> cards) {}

  /** Builds the diagram; empty if the review type has no stages. */
  public static Optional<StageDiagram> of(
      Framework framework, ReviewType review, UnaryOperator<String> urlOfPath) {
    if (ReviewStage.stepsOf(review).isEmpty()) {
      return Optional.empty();
    }
    CardFactory cards =
        new CardFactory(
            framework, review, framework, path -> false, urlOfPath, UnreachableSteps.in(review));
    List<Step> remaining = new ArrayList<>(PathwayLayout.of(review).steps());
    List<Stage> stages = new ArrayList<>();
    Card referral = cards.referral();
    stages.add(new Stage(referral.name(), List.of(new Group("", List.of(referral)))));
    ReviewStage.stepsOf(review)
        .forEach(
            (stage, steps) -> {
              List<Step> ordered = remaining.stream().filter(steps::contains).toList();
              stages.add(stage(stage.name(), ordered, cards));
              remaining.removeAll(ordered);
            });
    List<Stage> others =
        remaining.isEmpty() ? List.of() : List.of(stage("Other steps", remaining, cards));
    return Optional.of(new StageDiagram(stages, others));
  }

  private static Stage stage(String name, List<Step> steps, CardFactory cards) {
    Map<String, List<Card>> byStart = new LinkedHashMap<>();
    for (Step step : steps) {
      byStart
          .computeIfAbsent(start(step, cards), caption -> new ArrayList<>())
          .add(cards.withOutcomes(step));
    }
    return new Stage(
        name,
        byStart.entrySet().stream()
            .map(each -> new Group(each.getKey(), each.getValue()))
            .toList());
  }

  private static String start(Step step, CardFactory cards) {
    if (PathwayLayout.of(cards.review()).whenNeeded().contains(step)) {
      return "Whenever they are needed";
    }
    String after = new StepSummary(cards.framework(), cards.review(), step).after();
    return "After " + Sentence.uncapitalise(after);
  }
}
