package org.candour.web.policy.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.PathwayLayout.Branch;
import org.candour.domain.pathway.PathwayLayout.Fork;
import org.candour.domain.pathway.PathwayLayout.Lane;
import org.candour.domain.pathway.PathwayLayout.Position;
import org.candour.domain.pathway.PathwayLayout.Row;
import org.candour.domain.pathway.PathwayLayout.Tier;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;
import org.candour.web.policy.diagram.Diagram.BranchView;
import org.candour.web.policy.diagram.Diagram.LaneView;
import org.candour.web.policy.diagram.Diagram.RowView;

/** Builds the diagram of one review type. */
public final class DiagramFactory {
  private static final Link NO_LINK = Link.to("", "");
  private static final int MAX_COLUMNS = 3;

  private final Framework framework;
  private final ReviewType review;
  private final CardFactory cards;
  private final Function<Position, String> insertUrl;

  /**
   * Creates the factory for a draft.
   *
   * @param base the version against which changes are marked
   * @param changed tests whether the section at a document path differs from the base
   * @param urlOfPath gives the page of the step or referral at a document path
   * @param insertUrl gives the form that adds a step at a position; empty for no link
   */
  public DiagramFactory(
      Framework framework,
      ReviewType review,
      Framework base,
      Predicate<String> changed,
      UnaryOperator<String> urlOfPath,
      Function<Position, String> insertUrl) {
    this.framework = framework;
    this.review = review;
    this.cards =
        new CardFactory(framework, review, base, changed, urlOfPath, UnreachableSteps.in(review));
    this.insertUrl = insertUrl;
  }

  /** Builds the diagram of a published version. */
  public static Diagram readOnly(
      Framework framework, ReviewType review, UnaryOperator<String> urlOfPath) {
    return new DiagramFactory(
            framework, review, framework, path -> false, urlOfPath, position -> "")
        .diagram();
  }

  public Diagram diagram() {
    PathwayLayout layout = PathwayLayout.of(review);
    LaneView steps = lane(layout.main(), "the referral");
    List<RowView> rows = new ArrayList<>(steps.rows());
    rows.add(0, new RowView(NO_LINK, List.of(cards.referral()), "", List.of(), false));
    return new Diagram(
        new LaneView(rows, steps.end()),
        layout.whenNeeded().stream().map(step -> cards.step(step, false, false)).toList(),
        cards.removedSteps());
  }

  private LaneView lane(Lane lane, String start) {
    Set<String> forked =
        lane.rows().stream()
            .flatMap(row -> row instanceof Fork fork ? Stream.of(fork.step().id()) : Stream.empty())
            .collect(Collectors.toSet());
    List<RowView> rows = new ArrayList<>();
    String above = start;
    List<Step> directlyAbove = List.of();
    for (Row row : lane.rows()) {
      if (row instanceof Tier tier) {
        rows.add(
            new RowView(
                insert(tier.above(), above),
                tier.steps().stream()
                    .map(
                        step ->
                            cards.step(
                                step,
                                tier.stated().contains(step.id()),
                                forked.contains(step.id())))
                    .toList(),
                "",
                List.of(),
                false));
        above = Sentence.and(tier.steps().stream().map(this::quoted).toList());
        directlyAbove = tier.steps();
      } else {
        Fork fork = (Fork) row;
        rows.add(fork(fork, directlyAbove.equals(List.of(fork.step()))));
        directlyAbove = List.of();
      }
    }
    return new LaneView(rows, insert(lane.end(), above));
  }

  private RowView fork(Fork fork, boolean directlyBelow) {
    boolean columns =
        fork.branches().size() <= MAX_COLUMNS
            && fork.branches().stream()
                .flatMap(branch -> branch.lane().rows().stream())
                .allMatch(row -> row instanceof Tier tier && tier.steps().size() == 1);
    return new RowView(
        NO_LINK,
        List.of(),
        directlyBelow ? "" : "Depending on " + quoted(fork.step()),
        fork.branches().stream().map(branch -> branch(fork.step(), branch)).toList(),
        columns);
  }

  private BranchView branch(Step gate, Branch branch) {
    StepSummary summary = new StepSummary(framework, review, gate);
    List<String> effects = new ArrayList<>();
    for (Option outcome : branch.outcomes()) {
      String effect = summary.effect(outcome.id());
      if (!effect.isEmpty()) {
        effects.add(
            branch.outcomes().size() == 1
                ? effect
                : outcome.label() + ": " + Sentence.uncapitalise(effect));
      }
    }
    String label = Sentence.or(branch.outcomes().stream().map(Option::label).toList());
    LaneView lane = lane(branch.lane(), "the outcome “" + label + "”");
    return new BranchView(
        label,
        String.join(". ", effects),
        branch.outcomes().stream()
            .flatMap(outcome -> StepGraph.repeatedAfter(gate, outcome.id()).stream())
            .filter(id -> review.step(id).isPresent())
            .map(CardFactory::htmlId)
            .findFirst()
            .orElse(""),
        branch.goesBack() ? new LaneView(lane.rows(), NO_LINK) : lane);
  }

  private Link insert(Position position, String above) {
    return Link.to("Add a step after " + above, insertUrl.apply(position));
  }

  private String quoted(Step step) {
    return "“" + new StepSummary(framework, review, step).name() + "”";
  }
}
