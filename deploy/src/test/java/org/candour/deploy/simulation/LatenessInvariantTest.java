package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Figures;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Lets time pass in a partnership that neglects its work, and tries each way of hiding that.
 *
 * <p>The test opens reviews, agrees actions and imports a plan in January, and then leaves them
 * undone. Once they are late, it postpones, reassigns, extends and delays them. The clock crosses
 * 31 March and runs on for a year. Then events strike the cases.
 *
 * <p>{@code Neglect} keeps its own tally of late work, from the first due dates alone. Each time
 * the clock stops, the test checks that:
 *
 * <ul>
 *   <li>the list of late work, the lists of cases and actions, and each case agree with the tally;
 *   <li>every overdue task and action is listed under its own owner, and so is undated work after 3
 *       months;
 *   <li>Home and the board paper agree with the list of late work;
 *   <li>no first due date has become later.
 * </ul>
 *
 * <p>Recurring tasks are not in the tally, but one that is missed must stay listed.
 */
@Tag("simulation")
@Tag("invariant")
@Tag("sampled")
@Tag("database")
@DisplayName("Late work")
class LatenessInvariantTest {
  private static final long SEED = Long.getLong("candour.simulation.seed", 1);

  private static final List<Event> EVENTS =
      Event.except(
          Map.of(
              "only the lists read the projections",
              List.of(Event.PROJECTIONS_MISSING),
              "the test agrees its own actions",
              List.of(Event.ACTIONS_AGREED),
              "they correct what was due, or when",
              List.of(
                  Event.DUTY_WITHDRAWN,
                  Event.FACT_CORRECTED,
                  Event.REFERRAL_REDATED,
                  Event.VALUES_ERASED)));

  @TestFactory
  Stream<DynamicTest> is_named_everywhere_until_it_is_done_or_closed() {
    return Policy.namedOr(
            TestScope.WHOLE ? Policy.distinct() : List.of(new Policy("children", true)))
        .stream()
        .map(
            policy ->
                DynamicTest.dynamicTest(
                    policy.id() + ", seed " + SEED,
                    () -> {
                      try (InstallationFixture installation = InstallationFixture.create()) {
                        assertThat(play(World.open(installation, policy, SEED)))
                            .as("%s, seed %d", policy.id(), SEED)
                            .isEmpty();
                      }
                    }));
  }

  private static List<String> play(World world) {
    LocalDate april =
        Figures.yearOf(world.framework(), world.clock().today().plusMonths(3)).last().plusDays(1);
    Neglect neglect = new Neglect(world);
    LatenessChecks checks = new LatenessChecks(world, neglect);
    Consumer<LocalDate> checkOn =
        day -> {
          world.clock().advanceTo(LondonTime.startOf(day));
          checks.check("waiting");
        };
    checkOn.accept(april.minusMonths(3));

    List<String> cases = refer(world);
    cases.forEach(neglect::abandon);
    String first = cases.get(0);
    Neglect.Action postponed = neglect.agree(first);
    Neglect.Action reassigned = neglect.agree(first);
    Neglect.Action dropped = neglect.agree(first);
    Neglect.Action kept = neglect.agree(first);
    Neglect.Action done = neglect.agree(first);
    neglect.postpone(neglect.agree(first));
    neglect.delay(first);
    neglect.importPlan();
    checkOn.accept(reassigned.first);
    checkOn.accept(april.minusDays(7));

    neglect.postpone(postponed);
    neglect.reassign(reassigned);
    neglect.askToDrop(dropped);
    neglect.askToDrop(kept);
    neglect.reportDone(done);
    neglect.overdueCases().forEach(neglect::extend);
    neglect.delay(cases.get(1));
    checkOn.accept(april);

    neglect.drop(dropped);
    neglect.sendBack(kept);
    neglect.sendBack(done);
    neglect.postpone(postponed);
    checkOn.accept(april.plusYears(1).plusDays(14));

    neglect.complete(done);
    for (Event event :
        world.dice().shuffled(EVENTS).subList(0, TestScope.WHOLE ? EVENTS.size() : 2)) {
      if (event.strike(Scene.of(world, world.dice().pick(cases)))) {
        cases.forEach(neglect::abandon); // an event can bring a new deadline
        checks.check(event.name());
      }
    }
    neglect.passOn(first);
    checks.check("the case is passed on");
    return checks.differences();
  }

  /** Opens a referral of each type that can lead to a full review, and one that is under way. */
  private static List<String> refer(World world) {
    Simulation simulation = new Simulation(world, Observer.NONE);
    List<ReviewType> types = new Imports(world).types();
    types.forEach(type -> simulation.refer(type, Plot.Depth.DEEP));
    simulation.bringIn(world.dice().pick(types), 0.65);
    return world.tally().cases();
  }
}
