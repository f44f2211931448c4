package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.candour.application.common.command.DecisionCommand;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGraph;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays cases in every bundled policy. {@code platform-core/docs/test-harnesses.md} describes the
 * properties.
 *
 * <p>Things go wrong along the way. Returns never come, and events strike: a due date passes, an
 * entry is corrected, an owner leaves or a subject dies. A {@code long} test also plays a review of
 * each type that was added while under way.
 */
@Tag("simulation")
@Tag("sampled")
@Tag("database")
@DisplayName("Simulated people who follow their task lists finish every review")
class SimulationTest {
  private static final Path LOGS = Path.of("target/simulation");
  private static final int MOST_PRINTED = 20;
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);
  private static final int SEEDS = Integer.getInteger("candour.simulation.seeds", 1);

  /** The cases of each review type; 0 for the short run, which has one case in each policy. */
  private static final int CASES =
      Integer.getInteger("candour.simulation.cases", TestScope.WHOLE ? 2 : 0);

  @TestFactory
  Stream<DynamicTest> in_each_policy() {
    return inEach(
        Policy.all(),
        (policy, seed) ->
            play(
                policy,
                seed,
                "",
                TaskChecks::new,
                (world, simulation, figures) -> {
                  refer(simulation, world.reviewTypes(), policy, seed);
                  simulation.finish();
                  Imports imports = new Imports(world);
                  imports.plan(imports.review(world.clock().today().minusYears(1), true));
                  if (CASES > 0 || goesFurthest(policy, seed)) {
                    figures.check();
                  } else {
                    figures.checkCounting();
                  }
                }));
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> that_was_added_while_under_way() {
    return inEach(
        Policy.distinct(),
        (policy, seed) ->
            play(
                policy,
                seed,
                "-under-way",
                TaskChecks::new,
                (world, simulation, figures) -> {
                  bringIn(simulation, world.reviewTypes(), seed);
                  figures.checkCounting();
                }));
  }

  @TestFactory
  @Tag("long")
  @Tag("two-years")
  Stream<DynamicTest> and_the_figures_agree_for_two_years() {
    return inEach(
        Policy.distinct(),
        (policy, seed) ->
            play(
                policy,
                seed,
                "-two-years",
                world -> Observer.NONE,
                (world, simulation, figures) -> new TwoYears(world, simulation, figures).play()));
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> and_a_report_that_is_kept_back_does_not_count_as_published() {
    return inEach(
        Policy.distinct(),
        (policy, seed) ->
            play(
                policy,
                seed,
                "-publication",
                world -> Observer.NONE,
                SimulationTest::publishInEachWay));
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> and_the_figures_agree_when_an_outside_body_asks_for_changes() {
    return inEach(
        Policy.distinct(),
        (policy, seed) ->
            play(policy, seed, "-changes", TaskChecks::new, SimulationTest::resubmitThenAmend));
  }

  private static void resubmitThenAmend(World world, Simulation simulation, FigureChecks figures) {
    for (ReviewType type : world.reviewTypes()) {
      for (OutsideApproval approval : OutsideApproval.in(type)) {
        String reply = approval.reply().id();
        Plot plot = new Plot(world.dice(), Plot.Depth.DEEP, Optional.of("amend"));
        String reference = simulation.refer(type, plot);
        CaseState state = CaseState.read(world, reference);
        while (state.tasks().stream().noneMatch(task -> task.step().equals(reply))) {
          assertThat(simulation.isPlaying()).as("%s reaches %s", reference, reply).isTrue();
          simulation.playOneAct();
          state = CaseState.read(world, reference);
        }
        String review = state.assessment().reviews().get(0).review();
        world.execute(
            world.manager(),
            reference,
            new DecisionCommand.Endorse(review, reply, "resubmit", Map.of()));
        simulation.finish();
        assertThat(
                CaseState.read(world, reference)
                    .assessment()
                    .step(review, reply)
                    .flatMap(StepStatus::outcome))
            .contains("amend");
        figures.check();
      }
    }
  }

  private static void publishInEachWay(World world, Simulation simulation, FigureChecks figures) {
    for (ReviewType type : world.reviewTypes()) {
      for (String way : waysToPublish(type)) {
        Plot plot = new Plot(world.dice(), Plot.Depth.DEEP, Optional.of(way));
        simulation.bringIn(type, 1, plot);
        String reference = simulation.refer(type, plot);
        simulation.finish();
        assertThat(world.tally().diary(reference).chose(way))
            .as("%s in %s", way, reference)
            .isTrue();
      }
    }
    figures.check();
  }

  /** Returns every option of each choice that can keep a report back. */
  private static List<String> waysToPublish(ReviewType type) {
    List<String> withheld =
        type.steps().stream()
            .flatMap(step -> PublicationRules.of(step).stream())
            .flatMap(rules -> rules.withheldIf().stream())
            .toList();
    return Stream.concat(
            type.steps().stream().map(StepGraph::outcomes), type.questions().map(Field::options))
        .map(options -> options.stream().map(Option::id).toList())
        .filter(ids -> !Collections.disjoint(ids, withheld))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private interface Run {
    void play(Policy policy, long seed) throws Exception;
  }

  private static Stream<DynamicTest> inEach(List<Policy> policies, Run run) {
    return LongStream.range(SEED, SEED + SEEDS)
        .boxed()
        .flatMap(
            seed ->
                Policy.namedOr(policies).stream()
                    .map(
                        policy ->
                            DynamicTest.dynamicTest(
                                policy.id() + ", seed " + seed, () -> run.play(policy, seed))));
  }

  /** The types take turns to arrive early and late in their steps. The next seed swaps them. */
  private static void bringIn(Simulation simulation, List<ReviewType> types, long seed) {
    for (int turn = 0; turn < types.size(); turn++) {
      simulation.bringIn(types.get(turn), (seed + turn) % 2 == 0 ? 0.25 : 0.65);
    }
    simulation.finish();
  }

  private interface Script {
    void play(World world, Simulation simulation, FigureChecks figures);
  }

  private static void play(
      Policy policy, long seed, String logSuffix, Function<World, Observer> observer, Script script)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, seed);
      Simulation simulation =
          new Simulation(world, observer.apply(world), Simulation.TALLIED_EVENTS, TestScope.WHOLE);
      FigureChecks figures = new FigureChecks(world);
      try {
        script.play(world, simulation, figures);

      } finally {
        Files.write(
            Files.createDirectories(LOGS).resolve(policy.id() + "-" + seed + logSuffix + ".txt"),
            Stream.of(
                    simulation.log(),
                    world.tally().lines(),
                    List.of("Compared: " + figures.findings().comparisons()),
                    figures.findings().disagreements())
                .flatMap(List::stream)
                .toList());
      }
      List<String> faults =
          Stream.concat(
                  simulation.faults().stream().map(AssertionError::getMessage),
                  figures.findings().disagreements().stream().limit(MOST_PRINTED))
              .toList();
      if (!faults.isEmpty()) {
        AssertionError failure =
            new AssertionError(
                "%s, seed %d, cases %d:%n%s"
                    .formatted(policy.id(), seed, CASES, String.join("\n\n", faults)));
        simulation.faults().stream()
            .flatMap(fault -> Stream.ofNullable(fault.getCause()))
            .forEach(failure::addSuppressed);
        throw failure;
      }
    }
  }

  /** In the short run, the seed chooses the review type and the policy whose case goes furthest. */
  private static void refer(
      Simulation simulation, List<ReviewType> types, Policy policy, long seed) {
    if (CASES == 0) {
      long turn = seed + Policy.all().indexOf(policy);
      simulation.refer(
          types.get(Math.floorMod(turn, types.size())),
          goesFurthest(policy, seed) ? Plot.Depth.DEEP : Plot.Depth.SHALLOW);
    }
    for (int round = 0; round < CASES; round++) {
      for (ReviewType type : types) {
        simulation.refer(type, round % 2 == 0 ? Plot.Depth.DEEP : Plot.Depth.ANY);
      }
    }
  }

  private static boolean goesFurthest(Policy policy, long seed) {
    return (seed + Policy.all().indexOf(policy)) % Policy.all().size() == 0;
  }
}
