package org.candour.web.policy.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.StepSummary;
import org.candour.config.pathway.StepType;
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
import org.candour.engine.progress.ReviewOutcome;
import org.candour.web.common.Link;
import org.candour.web.policy.diagram.Diagram.BranchView;
import org.candour.web.policy.diagram.Diagram.LaneView;
import org.candour.web.policy.diagram.Diagram.RowView;

/** Builds the diagram of one review type. */
public final class DiagramFactory {
  private static final Link NO_LINK = Link.to("", "");
  private static final int MAX_COLUMNS = 6;

  /** Parallel steps are stacked within a column, so more than this need the whole width. */
  private static final int MAX_PARALLEL = 3;

  private static final String ENDS = "This review ends";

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
    LaneView steps = lane(layout.main(), "the referral", review.isOfCase() ? "" : ENDS);
    List<RowView> rows = new ArrayList<>(steps.rows());
    rows.add(0, row(NO_LINK, List.of(cards.referral())));
    return new Diagram(
        new LaneView(rows, steps.end(), steps.ending(), false),
        layout.whenNeeded().stream().map(step -> cards.step(step, false, false)).toList(),
        cards.removedSteps());
  }

  /** Draws one decision and its branches; empty if it is nested too deeply to have any. */
  public Optional<Diagram> decision(String id) {
    return forks(PathwayLayout.of(review).main())
        .filter(fork -> fork.step().id().equals(id))
        .findFirst()
        .map(
            fork ->
                List.of(
                    row(NO_LINK, List.of(cards.step(fork.step(), false, true))), fork(fork, true)))
        .map(rows -> new Diagram(new LaneView(rows, NO_LINK, "", false), List.of(), List.of()));
  }

  private static Stream<Fork> forks(Lane lane) {
    return rows(lane).filter(Fork.class::isInstance).map(Fork.class::cast);
  }

  /** Returns the rows in reading order, including those in branches. */
  private static Stream<Row> rows(Lane lane) {
    return lane.rows().stream()
        .flatMap(
            row ->
                row instanceof Fork fork
                    ? Stream.concat(
                        Stream.of(row),
                        fork.branches().stream().flatMap(branch -> rows(branch.lane())))
                    : Stream.of(row));
  }

  private static RowView row(Link insert, List<Diagram.Card> parallel) {
    return new RowView(insert, parallel, "", List.of(), false);
  }

  /** A sign-off has one way on, so the steps after one at the end of a lane continue that lane. */
  private static Lane straightened(Lane lane) {
    List<Row> rows = lane.rows();
    int last = rows.size() - 1;
    if (last > 0
        && rows.get(last) instanceof Fork fork
        && StepType.of(fork.step()) == StepType.SIGN_OFF
        && rows.get(last - 1) instanceof Tier tier
        && tier.steps().equals(List.of(fork.step()))) {
      List<Branch> onward = fork.branches().stream().filter(branch -> !branch.goesBack()).toList();
      if (onward.size() == 1
          && fork.branches().stream()
              .allMatch(branch -> !branch.goesBack() || branch.lane().rows().isEmpty())) {
        Lane rest = straightened(onward.get(0).lane());
        return new Lane(
            Stream.concat(rows.stream().limit(last), rest.rows().stream()).toList(), rest.end());
      }
    }
    return lane;
  }

  private LaneView lane(Lane drawn, String start, String ending) {
    Lane lane = straightened(drawn);
    Set<String> forked = forks(lane).map(fork -> fork.step().id()).collect(Collectors.toSet());
    List<RowView> rows = new ArrayList<>();
    String above = start;
    List<Step> directlyAbove = List.of();
    for (Row row : lane.rows()) {
      if (row instanceof Tier tier) {
        rows.add(
            row(
                insert(tier.above(), above),
                tier.steps().stream()
                    .map(
                        step ->
                            cards.step(
                                step,
                                tier.stated().contains(step.id()),
                                forked.contains(step.id())))
                    .toList()));
        above = Sentence.and(tier.steps().stream().map(this::quoted).toList());
        directlyAbove = tier.steps();
      } else {
        Fork fork = (Fork) row;
        rows.add(fork(fork, directlyAbove.equals(List.of(fork.step()))));
        directlyAbove = List.of();
      }
    }
    boolean endsInBranches = !rows.isEmpty() && directlyAbove.isEmpty();
    return new LaneView(rows, insert(lane.end(), above), endsInBranches ? "" : ending, false);
  }

  private RowView fork(Fork fork, boolean directlyBelow) {
    boolean columns =
        fork.branches().size() <= MAX_COLUMNS
            && fork.branches().stream()
                .flatMap(branch -> straightened(branch.lane()).rows().stream())
                .allMatch(row -> row instanceof Tier tier && tier.steps().size() <= MAX_PARALLEL);
    // Stacked branches keep the layout's order, in which a long one does not bury the others.
    List<Option> outcomes = StepGraph.outcomes(fork.step());
    return new RowView(
        NO_LINK,
        List.of(),
        directlyBelow ? "" : "Depending on " + quoted(fork.step()),
        fork.branches().stream()
            .sorted(
                Comparator.comparingInt(
                    branch -> columns ? outcomes.indexOf(branch.outcomes().get(0)) : 0))
            .map(branch -> branch(fork.step(), branch))
            .toList(),
        columns);
  }

  private BranchView branch(Step gate, Branch branch) {
    String label = Sentence.or(branch.outcomes().stream().map(Option::label).toList());
    Map<String, List<String>> endings = new LinkedHashMap<>();
    for (Option outcome : branch.outcomes()) {
      endings
          .computeIfAbsent(ending(gate, outcome.id(), branch.lane()), text -> new ArrayList<>())
          .add(outcome.label());
    }
    String ending =
        endings.entrySet().stream()
            .map(
                way ->
                    (endings.size() == 1 ? "" : Sentence.or(way.getValue()) + ": ") + way.getKey())
            .collect(Collectors.joining(". "));
    LaneView lane = lane(branch.lane(), "the outcome “" + label + "”", ending);
    return new BranchView(
        label, branch.goesBack() ? new LaneView(lane.rows(), NO_LINK, ending, true) : lane);
  }

  /** Says what happens once the steps in an outcome's lane are done. */
  private String ending(Step gate, String outcome, Lane lane) {
    StepSummary summary = new StepSummary(framework, review, gate);
    String effect = summary.effect(outcome);
    if (!effect.isEmpty()) {
      return gate.effect(outcome).closes() ? ENDS + summary.exception(outcome) : effect;
    }
    List<Step> own = lane.steps().toList();
    Lane main = PathwayLayout.of(review).main();
    List<Step> drawn = main.steps().toList();
    long above =
        own.isEmpty() ? stepsAboveFork(main, gate) : drawn.indexOf(own.get(own.size() - 1)) + 1L;
    Optional<String> opened =
        own.stream()
            .flatMap(step -> step.opens().flatMap(framework::pathway).stream())
            .map(next -> "The case goes on as: " + next.name())
            .findFirst();
    return opened
        .or(
            () ->
                drawn.stream()
                    .skip(above)
                    .filter(step -> !step.isReplaced() && review.precedes(gate.id(), step.id()))
                    .filter(step -> StepGraph.follows(review, step, gate, outcome))
                    .map(step -> "Goes on to " + quoted(step))
                    .findFirst())
        .orElse(runsBesideMainDecision(gate) ? "The review goes on" : ENDS);
  }

  /** Other steps, such as its approval, can be drawn between a decision and its branches. */
  private static long stepsAboveFork(Lane main, Step gate) {
    return rows(main)
        .takeWhile(row -> !(row instanceof Fork fork && fork.step().id().equals(gate.id())))
        .mapToLong(row -> row instanceof Tier tier ? tier.steps().size() : 0)
        .sum();
  }

  private boolean runsBesideMainDecision(Step gate) {
    List<Step.Decision> main = ReviewOutcome.mainDecisions(review);
    return !main.isEmpty()
        && main.stream()
            .noneMatch(
                decision ->
                    review.from(decision.id()).contains(gate.id())
                        || review.precedes(gate.id(), decision.id()));
  }

  private Link insert(Position position, String above) {
    return Link.to("Add a step after " + above, insertUrl.apply(position));
  }

  private String quoted(Step step) {
    return "“" + new StepSummary(framework, review, step).name() + "”";
  }
}
