package org.candour.deploy.simulation;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.journey.BuiltPolicy;
import org.candour.deploy.simulation.MarkedPolicy.Mark;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays a case into its full review, and compares what each person calls it on pages and in emails,
 * letters, Word templates and packs. Emails are read after every act. The rest is read when the
 * review is decided, when it gets its name, and after a late move to a policy with other names.
 */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("One reader sees one name")
class NameInvariantTest {
  private static final int MOST_ACTS = 120;

  /** When the case moves. A late move follows a whole run without one. */
  enum Move {
    BEFORE_THE_DECISION,
    LAST
  }

  static Stream<Arguments> policies() {
    return Policy.namedOr(Policy.distinct()).stream()
        .flatMap(policy -> Stream.of(Move.values()).map(move -> Arguments.of(policy, move)));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void under_a_bundled_policy(Policy policy, Move move) throws Exception {
    play(
        policy.text().utf8(),
        type -> type.until().isEmpty() && namingOutcome(type).isPresent(),
        move);
  }

  @ParameterizedTest
  @EnumSource
  void under_a_policy_made_with_the_builder(Move move) throws Exception {
    String built =
        BuiltPolicy.from(new Policy("children-and-adults", true).text().utf8())
            .replaceFirst("(\\s+)name: Hold a review(,?)", "$1called: Learning review$2$0");
    play(built, type -> type.id().equals("local-review"), move);
  }

  private static Optional<String> namingOutcome(ReviewType type) {
    return ReviewOutcome.mainDecisions(type).stream()
        .flatMap(decision -> decision.options().stream())
        .filter(option -> option.called().isPresent())
        .map(DecisionOption::id)
        .findFirst();
  }

  private static void play(String text, Predicate<ReviewType> wanted, Move move) throws Exception {
    ReviewType unmarked =
        InstallationFixture.TEXTS.framework(ByteString.utf8(text)).reviews().values().stream()
            .filter(wanted)
            .max(
                Comparator.comparing((ReviewType type) -> type.steps().size())
                    .thenComparing(ReviewType::id))
            .orElseThrow();
    MarkedPolicy policy = MarkedPolicy.of(text, unmarked);
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, ByteString.utf8(policy.text()), 1);
      ReviewType type = world.framework().pathway(unmarked.id()).orElseThrow();
      Simulation simulation =
          new Simulation(world, Observer.NONE, List.of(Event.DECLARATION_MADE), false);
      String reference =
          simulation.refer(type, new Plot(world.dice(), Plot.Depth.DEEP, namingOutcome(type)));
      // Their owners have work that does not follow the outcome.
      Event.ACTIONS_AGREED.force(world, reference);
      assertSoftly(
          softly -> {
            NameChecks checks = new NameChecks(world, installation, reference, softly);
            if (move == Move.BEFORE_THE_DECISION) {
              policy.revise(world);
              Event.CASE_MOVED.force(world, reference);
            }
            playUntilNamed(simulation, checks);
            Event.ACTIONS_AGREED.force(world, reference);
            checks.checkPagesAndPapers();
            playUntilAgenciesAreAsked(simulation, checks);
            if (move == Move.LAST) {
              policy.revise(world);
              Event.CASE_MOVED.force(world, reference);
              checks.checkPagesAndPapers();
            }

            softly.assertThat(simulation.faults()).isEmpty();
            softly
                .assertThat(List.of("letter", "template", "pack"))
                .as("places that gave the revised name")
                .allMatch(place -> checks.found(place, Mark.REVISED));
          });
    }
  }

  /** An email names the review when it asks for a return, which not every full review does. */
  private static void playUntilAgenciesAreAsked(Simulation simulation, NameChecks checks) {
    ReviewStatus review = checks.review();
    if (review.steps().stream()
        .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
        .map(StepStatus::step)
        .filter(review.type()::asksForReturn)
        .noneMatch(step -> ReviewName.followsOutcome(review, step.id()))) {
      return;
    }
    for (int act = 0; act < MOST_ACTS; act++) {
      simulation.playOneAct();
      checks.checkEmails();
      if (checks.found("email", Mark.OUTCOME) || checks.found("email", Mark.REVISED)) {
        return;
      }
    }
    throw new AssertionError("No email gave the review's name after " + simulation.log());
  }

  private static void playUntilNamed(Simulation simulation, NameChecks checks) {
    boolean compared = false;
    for (int act = 0; act < MOST_ACTS; act++) {
      simulation.playOneAct();
      checks.checkEmails();
      ReviewStatus review = checks.review();
      if (ReviewName.called(review).isPresent()) {
        return;
      }
      if (!compared && ReviewOutcome.of(review).isPresent()) {
        compared = true;
        checks.checkPagesAndPapers();
      }
    }
    throw new AssertionError("The review has no name after " + simulation.log());
  }
}
