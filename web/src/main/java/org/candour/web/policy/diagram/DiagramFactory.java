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
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.PathwayLayout;
import org.candour.config.pathway.PathwayLayout.Branch;
import org.candour.config.pathway.PathwayLayout.Fork;
import org.candour.config.pathway.PathwayLayout.Lane;
import org.candour.config.pathway.PathwayLayout.Position;
import org.candour.config.pathway.PathwayLayout.Row;
import org.candour.config.pathway.PathwayLayout.Tier;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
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
    LaneView steps = lane(layout.main(), "the referral", false);
    List<RowView> rows = new ArrayList<>(steps.rows());
    rows.add(0, new RowView(NO_LINK, List.of(cards.referral()), "", List.of(), false));
    return new Diagram(
        new LaneView(rows, steps.end()),
        layout.whenNeeded().stream().map(step -> cards.step(step, false, false)).toList(),
        cards.removedSteps());
  }

  /**
   * Draws a lane.
   *
   * @param apart whether other steps are drawn between it and its decision. Its first steps then
   *     say what they wait for, because it need not be those
   */
  private LaneView lane(Lane lane, String start, boolean apart) {
    Set<String> forked =
        lane.rows().stream()
            .flatMap(row -> row instanceof Fork fork ? Stream.of(fork.step().id()) : Stream.empty())
            .collect(Collectors.toSet());
    List<RowView> rows = new ArrayList<>();
    String above = start;
    List<Step> directlyAbove = List.of();
    boolean belowBranches = apart;
    for (Row row : lane.rows()) {
      if (row instanceof Tier tier) {
        boolean unclear = belowBranches;
        rows.add(
            new RowView(
                insert(tier.above(), above),
                tier.steps().stream()
                    .map(
                        step ->
                            cards.step(
                                step,
                                unclear || !isImplied(step, tier),
                                forked.contains(step.id())))
                    .toList(),
                "",
                List.of(),
                false));
        above = Sentence.and(tier.steps().stream().map(this::quoted).toList());
        directlyAbove = tier.steps();
        belowBranches = false;
      } else {
        Fork fork = (Fork) row;
        rows.add(fork(fork, directlyAbove.equals(List.of(fork.step()))));
        directlyAbove = List.of();
        belowBranches |=
            fork.branches().stream().anyMatch(branch -> !branch.lane().rows().isEmpty());
      }
    }
    return new LaneView(rows, insert(lane.end(), above));
  }

  /** Returns whether a step waits for what is drawn above it, and for nothing later than that. */
  private boolean isImplied(Step step, Tier tier) {
    List<After> links = PathwayGraph.links(step);
    return step.guard().either().size() < 2
        && links.containsAll(tier.implied())
        && links.stream()
            .filter(link -> !tier.implied().contains(link))
            .allMatch(
                link ->
                    link.outcomes().isEmpty()
                        && tier.implied().stream()
                            .anyMatch(above -> review.precedes(link.step(), above.step())));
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
        fork.branches().stream()
            .map(branch -> branch(fork.step(), branch, !directlyBelow))
            .toList(),
        columns);
  }

  private BranchView branch(Step gate, Branch branch, boolean apart) {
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
    return new BranchView(
        label,
        String.join(". ", effects),
        branch.outcomes().stream()
            .flatMap(outcome -> PathwayGraph.repeatedAfter(gate, outcome.id()).stream())
            .filter(id -> review.step(id).isPresent())
            .map(CardFactory::htmlId)
            .findFirst()
            .orElse(""),
        lane(branch.lane(), "the outcome “" + label + "”", apart));
  }

  private Link insert(Position position, String above) {
    return Link.to("Add a step after " + above, insertUrl.apply(position));
  }

  private String quoted(Step step) {
    return "“" + new StepSummary(framework, review, step).name() + "”";
  }
}
