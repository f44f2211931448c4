package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyPath;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.journey.BuiltPolicy;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays each outcome that opens another review to the end, and counts it after every act. */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("A chain counts as one referral, one decision and at most one full review")
class ChainedReviewTest {
  private static final int DAYS_OF_NEGLECT = 60;
  private static final int YEARS_COUNTED = 20;

  /** When the cases move to the policy's next version. */
  enum Move {
    NEVER,
    BEFORE_HANDOVER,
    AFTER_HANDOVER
  }

  private record Handover(ReviewType from, String outcome) {
    List<Criterion> conditions() {
      return from.steps().stream()
          .filter(Step.Decision.class::isInstance)
          .flatMap(step -> ((Step.Decision) step).option(outcome).stream())
          .flatMap(option -> option.onlyWhen().stream())
          .toList();
    }
  }

  @ParameterizedTest
  @EnumSource
  void under_every_bundled_policy_that_hands_over(Move move) throws Exception {
    List<Policy> policies =
        Policy.distinct().stream()
            .filter(
                policy -> !handovers(InstallationFixture.TEXTS.framework(policy.text())).isEmpty())
            .toList();
    assertThat(policies).isNotEmpty();
    for (Policy policy : policies) {
      try (InstallationFixture installation = InstallationFixture.create()) {
        World world = World.open(installation, policy, Long.getLong("candour.simulation.seed", 1));
        FigureChecks figures = new FigureChecks(world);
        LocalDate start = world.clock().today();
        play(world, move);
        assertThat(figuresSince(world, start).count(Measure.DEADLINE_MISSED)).isPositive();
        figures.checkCounting();
        assertThat(figures.findings().disagreements()).isEmpty();
      }
    }
  }

  /** The tally cannot follow a full review that is not the first in its case. */
  @ParameterizedTest
  @EnumSource
  void under_a_policy_made_with_the_builder(Move move) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      play(World.open(installation, built(), Long.getLong("candour.simulation.seed", 1)), move);
    }
  }

  /** One outcome opens a review on its own form. Another opens a full review, already decided. */
  private static ByteString built() {
    String yaml = BuiltPolicy.from(new Policy("children-and-adults", true).text().utf8());
    ReviewType local =
        InstallationFixture.TEXTS.framework(ByteString.utf8(yaml)).reviews().get("local-review");
    String decision =
        local.steps().stream()
            .filter(Step.Decision.class::isInstance)
            .findFirst()
            .orElseThrow()
            .id();
    String steps = "reviews.local-review.steps.";
    yaml =
        YamlEdits.set(
            yaml,
            PolicyPath.of(steps + decision + ".options.statutory"),
            Map.of("name", "Hold a statutory review", "counts as", "statutory-review"));
    yaml =
        YamlEdits.set(
            yaml,
            PolicyPath.of(steps + "statutory-opened"),
            new TreeMap<>(
                Map.of(
                    "duty",
                    "Statutory review opened",
                    "who",
                    "business-manager",
                    "rule",
                    local.rule().id().value(),
                    "after",
                    List.of(Map.of(decision, "statutory")),
                    "done by opening",
                    "adult-review",
                    "decided as",
                    "adult-review")));
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    for (String key : List.of("for", "referral.facts")) {
      yaml =
          YamlEdits.set(
              yaml,
              PolicyPath.of("reviews.local-review." + key),
              layout.value("reviews.adult-review." + key).orElseThrow());
    }
    return ByteString.utf8(yaml);
  }

  private static List<Handover> handovers(Framework framework) {
    return framework.caseTypes().stream()
        .flatMap(
            type ->
                type.steps().stream()
                    .filter(step -> step.opens().isPresent())
                    .flatMap(step -> step.guard().prerequisites())
                    .flatMap(after -> after.outcomes().stream().sorted().limit(1))
                    .map(outcome -> new Handover(type, outcome)))
        .toList();
  }

  /** Each review is left until its work is late, so that both can miss deadlines. */
  private static void play(World world, Move move) {
    LocalDate start = world.clock().today();
    Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
    List<String> cases =
        handovers(world.framework()).stream()
            .map(
                handover ->
                    simulation.refer(
                        handover.from(),
                        new Plot(world.dice(), Plot.Depth.DEEP, Optional.of(handover.outcome())),
                        world
                            .answers()
                            .facts(world.framework(), handover.from(), handover.conditions())))
            .toList();
    for (String reference : cases) {
      simulation.rest(reference, start.plusDays(DAYS_OF_NEGLECT));
      if (move == Move.BEFORE_HANDOVER) {
        Event.CASE_MOVED.force(world, reference);
      }
    }
    Set<String> handedOver = new HashSet<>();
    while (simulation.isPlaying()) {
      simulation.playOneAct();
      Figures figures = figuresSince(world, start);
      for (String reference : cases) {
        Figures ofCase = figures.only(row -> row.reference().equals(reference));
        if (ofCase.records().size() > 1 && handedOver.add(reference)) {
          simulation.rest(reference, world.clock().today().plusDays(DAYS_OF_NEGLECT));
          // Once the next version is in force, the other cases hand over into it.
          if (move == Move.AFTER_HANDOVER && handedOver.size() == 1) {
            Event.CASE_MOVED.force(world, reference);
          }
        }
        checkCountedOnce(ofCase, reference);
      }
    }

    assertThat(simulation.faults()).map(Throwable::getCause).isEmpty();

    for (String reference : cases) {
      List<ReviewStatus> reviews = CaseState.read(world, reference).assessment().reviews();
      assertThat(reviews).hasSize(2).allMatch(CaseState::hasEnded);
      Figures ofCase = figuresSince(world, start).only(row -> row.reference().equals(reference));
      assertThat(List.of(Measure.DECISIONS, Measure.CLOSED))
          .as(reference)
          .allMatch(measure -> ofCase.count(measure) == 1);
    }
  }

  private static Figures figuresSince(World world, LocalDate start) {
    ReviewSummaries summaries = world.read(request -> new ReviewSummaryQuery(request).read());
    return Figures.of(
        world.framework(),
        summaries,
        new ReportPeriod(start, start.plusYears(YEARS_COUNTED), YEARS_COUNTED * ReportPeriod.YEAR));
  }

  private static void checkCountedOnce(Figures figures, String reference) {
    assertThat(figures.count(Measure.REFERRALS)).as("referrals in %s", reference).isOne();
    assertThat(figures.count(Measure.OPEN) + figures.count(Measure.CLOSED))
        .as("open or closed in %s", reference)
        .isOne();
    assertThat(figures.count(Measure.ON_TIME) + figures.count(Measure.LATE))
        .as("on time or late in %s", reference)
        .isLessThan(2);
    assertThat(figures.count(Measure.REVIEWS_UNDER_WAY) + figures.count(Measure.REVIEWS_CONCLUDED))
        .as("full reviews in %s", reference)
        .isLessThan(2);
    for (Measure measure : Measure.values()) {
      assertThat(figures.rows(measure).stream().filter(row -> row.action().isEmpty()).count())
          .as("%s in %s", measure, reference)
          .isLessThan(2);
    }
  }
}
