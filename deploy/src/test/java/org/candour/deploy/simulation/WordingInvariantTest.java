package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays the same cases under a policy and under its {@link RewordedPolicy}, and compares the {@link
 * Conclusions} after every act.
 *
 * <p>One thing may differ. If an owner has several undated duties and nothing else ranks them,
 * their list offers the one that the policy gives first.
 *
 * <p>The reason for a request for access must never count as a name.
 */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("A policy's ids, names, captions and order of independent steps")
class WordingInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);

  /** It is written as a name is, and several policies give a question the same id. */
  private static final String REASON = "Covering for Priya Nair";

  @TestFactory
  Stream<DynamicTest> change_no_verdict_date_task_reader_name_match_or_figure() {
    return Policy.namedOr(Policy.distinct()).stream()
        .map(
            policy ->
                DynamicTest.dynamicTest(policy.id() + ", seed " + SEED, () -> compare(policy)));
  }

  private static void compare(Policy policy) throws Exception {
    ByteString original = policy.text();
    RewordedPolicy reworded =
        new RewordedPolicy(new String(original.array(), StandardCharsets.UTF_8));
    List<List<String>> actual =
        play(
            ByteString.utf8(
                reworded.text(
                    InstallationFixture.TEXTS.framework(original), new Dice(new Random(SEED)))));
    List<List<String>> expected = play(original);

    assertThat(expected.toString())
        .contains("reads case [Zq", "ReleasePublished")
        .doesNotContain(REASON);
    for (int act = 0; act < Math.min(expected.size(), actual.size()); act++) {
      List<String> restored = actual.get(act).stream().map(reworded::restore).toList();
      assertThat(without(restored, expected.get(act)))
          .as("%s, seed %d, act %d", policy.id(), SEED, act)
          .isEqualTo(without(expected.get(act), restored));
    }
    assertThat(actual).hasSameSizeAs(expected);
  }

  private static List<String> without(List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest;
  }

  private static List<List<String>> play(ByteString text) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, text, SEED).thorough();
      Conclusions conclusions = new Conclusions(world, new Observations(world, installation));
      Simulation simulation = new Simulation(world, conclusions, Simulation.EVENTS, false);
      for (ReviewType type : world.reviewTypes()) {
        requestAccess(world, simulation.refer(type, leadingToPublication(world, type)));
        simulation.finish();
      }
      assertThat(simulation.faults()).isEmpty();
      return conclusions.moments();
    }
  }

  /** A policy may ask whether to publish, and chance must not leave publication untested. */
  private static Plot leadingToPublication(World world, ReviewType type) {
    Plot plot = new Plot(world.dice(), Plot.Depth.DEEP);
    for (Step step : type.steps()) {
      if (PublicationRules.of(step).isPresent()
          && step.guard().onlyWhen().orElse(null) instanceof Criterion.FactIs condition
          && condition.oneOf().equals(Set.of("yes"))) {
        plot.affirm(condition.fact());
      }
    }
    return plot;
  }

  private static void requestAccess(World world, String reference) {
    TenantUser colleague =
        world.cast().user(world.cast().addContact(world.cast().agencies().get(0)));
    Attempts.submit(world.casework().access()::requestAccess, colleague, reference, REASON);
  }
}
