package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.journey.BuiltPolicy;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays a case into its full review. Whenever its stage or name changes, compares what each person
 * calls it on the case's page, in the case list, as an action's source and in a document's
 * template.
 */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("One reader sees one name")
class NameInvariantTest {
  private static final int MOST_ACTS = 120;

  static List<Policy> policies() {
    return Policy.namedOr(Policy.distinct());
  }

  @ParameterizedTest
  @MethodSource("policies")
  void under_a_bundled_policy(Policy policy) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, 1);
      play(
          world,
          world.reviewTypes().stream()
              .filter(type -> ReviewName.possibleFor(type).findAny().isPresent())
              .findFirst()
              .orElseThrow());
    }
  }

  @Test
  void under_a_policy_made_with_the_builder() throws Exception {
    String built =
        BuiltPolicy.from(new Policy("children-and-adults", true).text().utf8())
            .replaceFirst("(\\s+)name: Hold a review(,?)", "$1called: Learning review$2$0");
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, ByteString.utf8(built), 1);
      play(world, world.framework().pathway("local-review").orElseThrow());
    }
  }

  private static void play(World world, ReviewType type) {
    Simulation simulation =
        new Simulation(world, Observer.NONE, List.of(Event.DECLARATION_MADE), false);
    Optional<String> naming =
        ReviewOutcome.mainDecisions(type).stream()
            .flatMap(decision -> decision.options().stream())
            .filter(option -> option.called().isPresent())
            .map(DecisionOption::id)
            .findFirst();
    String reference = simulation.refer(type, new Plot(world.dice(), Plot.Depth.DEEP, naming));

    Set<String> compared = new HashSet<>();
    int named = 0;
    for (int act = 0; act < MOST_ACTS && named == 0; act++) {
      simulation.playOneAct();
      CaseState state = CaseState.read(world, reference);
      ReviewStatus review = state.assessment().reviews().get(0);
      ReviewProgress progress = ReviewProgress.of(review, state.now());
      boolean hasName = ReviewName.called(review).isPresent();
      if (progress.outcome().isPresent()
          && compared.add(hasName + " " + progress.currentStage().map(ReviewStage::name))) {
        if (hasName) {
          named++;
          Event.ACTIONS_AGREED.strike(Scene.of(world, reference));
        }
        world
            .cast()
            .everyone()
            .forEach(person -> compare(world, world.cast().user(person), reference, review));
      }
    }
    assertThat(simulation.faults()).isEmpty();
    assertThat(named).as("states with a name, after %s", simulation.log()).isPositive();
  }

  private static void compare(World world, TenantUser user, String reference, ReviewStatus whole) {
    Casework casework = world.casework();
    List<String> names = new ArrayList<>();
    Optional<CaseView> view = casework.cases().view(user, reference);
    view.flatMap(seen -> seen.assessment().review(whole.review()))
        .map(ReviewName::of)
        .ifPresent(names::add);
    for (ListRows.CaseRow row :
        casework.lists().browse(user, 1).map(list -> list.cases().rows()).orElse(List.of())) {
      names.add(row.reviewName());
      row.reviews().forEach(line -> names.add(line.progress().nameOr(line.typeName())));
    }
    for (ActionView listed :
        casework
            .actions()
            .list(user, new ActionSearchCriteria("", "", ProgressFilter.ALL, ""), 1)
            .rows()) {
      Stream.concat(
              Stream.of(listed),
              casework.actions().view(user, reference, listed.action().action()).stream())
          .forEach(action -> names.add(action.origin().get(0)));
    }
    assertThat(Set.copyOf(names)).as("%s calls it", user.person()).hasSizeLessThan(2);
    if (view.filter(seen -> seen.reads(whole.review()) && seen.toDeclare().isEmpty()).isPresent()) {
      assertThat(names).containsOnly(ReviewName.of(whole));
    }
    if (user.equals(world.manager())) {
      assertThat(
              casework
                  .documents()
                  .template(
                      user,
                      Optional.empty(),
                      whole.type().id(),
                      "referral",
                      ReviewName.called(whole))
                  .orElseThrow()
                  .passages())
          .startsWith(new Passage.Words(ReviewName.of(whole)));
      assertThat(
              casework
                  .documents()
                  .template(
                      user,
                      Optional.empty(),
                      whole.type().id(),
                      "referral",
                      Optional.of("Not a name")))
          .isEmpty();
    }
  }
}
