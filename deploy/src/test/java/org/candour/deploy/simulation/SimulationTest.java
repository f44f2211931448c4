package org.candour.deploy.simulation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.pathway.ReviewType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Plays cases in every bundled policy. {@code deploy/docs/tests.md} describes the properties. */
@Tag("database")
@DisplayName("Simulated people who follow their task lists finish every review")
class SimulationTest {
  private static final Path LOGS = Path.of("target/simulation");
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);
  private static final int SEEDS = Integer.getInteger("candour.simulation.seeds", 1);
  private static final String POLICY = System.getProperty("candour.simulation.policy", "");

  /** The cases of each review type; 0 for the short run, which has one case in each policy. */
  private static final int CASES =
      Integer.getInteger("candour.simulation.cases", TestScope.WHOLE ? 2 : 0);

  @TestFactory
  Stream<DynamicTest> in_each_policy() {
    return inEachPolicy(
        (policy, seed) ->
            play(policy, seed, "", (simulation, types) -> refer(simulation, types, policy, seed)));
  }

  @TestFactory
  @Tag("long")
  Stream<DynamicTest> that_was_added_while_under_way() {
    return inEachPolicy(
        (policy, seed) -> play(policy, seed, "-under-way", SimulationTest::bringIn));
  }

  private interface Run {
    void play(Policy policy, long seed) throws Exception;
  }

  private static Stream<DynamicTest> inEachPolicy(Run run) {
    return LongStream.range(SEED, SEED + SEEDS)
        .boxed()
        .flatMap(
            seed ->
                Policy.all().stream()
                    .filter(
                        policy ->
                            POLICY.isEmpty() || List.of(POLICY.split(",")).contains(policy.id()))
                    .map(
                        policy ->
                            DynamicTest.dynamicTest(
                                policy.id() + ", seed " + seed, () -> run.play(policy, seed))));
  }

  private static void bringIn(Simulation simulation, List<ReviewType> types) {
    for (ReviewType type : types) {
      simulation.bringIn(type, 0.25);
      simulation.bringIn(type, 0.65);
    }
  }

  private static void play(
      Policy policy, long seed, String logSuffix, BiConsumer<Simulation, List<ReviewType>> start)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, seed);
      Simulation simulation = new Simulation(world, new TaskChecks(world));
      start.accept(simulation, world.reviewTypes());
      simulation.finish();
      Files.write(
          Files.createDirectories(LOGS).resolve(policy.id() + "-" + seed + logSuffix + ".txt"),
          simulation.log());
      if (!simulation.faults().isEmpty()) {
        AssertionError failure =
            new AssertionError(
                "%s, seed %d, cases %d:%n%s"
                    .formatted(
                        policy.id(),
                        seed,
                        CASES,
                        simulation.faults().stream()
                            .map(AssertionError::getMessage)
                            .collect(Collectors.joining("\n\n"))));
        simulation.faults().forEach(fault -> failure.addSuppressed(fault.getCause()));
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
          turn % Policy.all().size() == 0 ? Plot.Depth.DEEP : Plot.Depth.SHALLOW);
    }
    for (int round = 0; round < CASES; round++) {
      for (ReviewType type : types) {
        simulation.refer(type, round % 2 == 0 ? Plot.Depth.DEEP : Plot.Depth.ANY);
      }
    }
  }
}
