package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.refusal;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.late.LateItem;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.scrutiny.AuditedDecision;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Under every policy, a disagreement with a decision has one task, and refuses no command. */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
class DisagreementInvariantTest {
  private static final String REASONS = "The criteria for a review were met.";

  static List<Policy> policies() {
    return Policy.namedOr(Policy.distinct());
  }

  @ParameterizedTest
  @MethodSource("policies")
  void each_has_one_task_and_deciding_again_moves_no_first_due_date(Policy policy)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, 1);
      Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
      List<String> references =
          decidedTypes(world).map(type -> simulation.refer(type, Plot.Depth.SHALLOW)).toList();
      simulation.finish();
      world.clock().advance(Duration.ofDays(60));

      List<String> raised = new ArrayList<>(disagreeInAudit(world));
      for (String reference : references) {
        for (ReviewStatus review :
            world.openCase(world.manager(), reference).openToPanelDisagreement()) {
          world.execute(
              world.manager(),
              reference,
              new ScrutinyCommand.RecordPanelDisagreement(review.review(), REASONS));
          raised.add(reference);
        }
      }
      assertThat(raised).isNotEmpty();
      for (String reference : references) {
        assertThat(tasks(world, reference))
            .as(reference)
            .hasSize(Collections.frequency(raised, reference));
      }

      for (String reference : new TreeSet<>(raised)) {
        decideAgain(world, reference);
        simulation.resume(reference);
      }
      simulation.finish();
      assertThat(simulation.faults()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("policies")
  void a_full_review_goes_on_unanswered_and_cannot_then_be_decided_again(Policy policy)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, 1);
      Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
      ReviewType type = decidedTypes(world).findFirst().orElseThrow();
      List<String> statutory =
          ReviewOutcome.mainDecisions(type).stream()
              .flatMap(decision -> decision.options().stream())
              .filter(DecisionOption::isStatutory)
              .map(DecisionOption::id)
              .toList();
      String reference = simulation.refer(type, new Plot(world.dice(), Plot.Depth.DEEP, statutory));
      while (simulation.isPlaying()
          && AuditedDecision.of(CaseState.read(world, reference).assessment().reviews().get(0))
              .isEmpty()) {
        simulation.playOneAct();
      }
      if (disagreeInAudit(world).isEmpty()) {
        while (simulation.isPlaying()
            && !ChallengeWork.recordPanelDisagreement(Scene.of(world, reference))) {
          simulation.playOneAct();
        }
      }
      while (!CaseState.read(world, reference).tasks().stream().allMatch(Task::answersDisagreement)
          && simulation.isPlaying()) {
        simulation.playOneAct();
      }

      assertThat(simulation.faults()).isEmpty();
      List<VisibleChallenge> open =
          world.openCase(world.manager(), reference).challenges().stream()
              .filter(VisibleChallenge::canAnswer)
              .toList();
      assertThat(open).isNotEmpty().hasSameSizeAs(tasks(world, reference));
      assertThat(open.get(0).canDecideAgain()).as("after %s", simulation.log()).isFalse();
      assertThat(
              refusal(
                  world
                      .casework()
                      .cases()
                      .execute(
                          world.manager(),
                          reference,
                          new ScrutinyCommand.DecideAgain(
                              open.get(0).challenge().sequence(), REASONS),
                          CommandOptions.now())))
          .contains("full review has begun");
    }
  }

  private static Stream<ReviewType> decidedTypes(World world) {
    return world.reviewTypes().stream()
        .filter(
            type ->
                ReviewOutcome.mainDecisions(type).stream()
                    .flatMap(decision -> decision.options().stream())
                    .anyMatch(DecisionOption::holdsReview));
  }

  private static void decideAgain(World world, String reference) {
    CaseState before = CaseState.read(world, reference);
    Task task = tasks(world, reference).get(0);
    assertThat(task.isTarget()).as("No policy sets a time limit for the answer").isTrue();
    assertThat(world.casework().late().list(world.manager()).orElseThrow().items())
        .filteredOn(item -> item.reference().equals(reference))
        .flatMap(LateItem::tasks)
        .anyMatch(
            line ->
                line.task().step().equals(task.step())
                    && line.standing() == Task.Standing.CHALLENGED);
    TenantUser owner =
        world.cast().user(before.owners(task, world.cast().everyone()).findFirst().orElseThrow());
    VisibleChallenge shown =
        world.openCase(owner, reference).challenges().stream()
            .filter(VisibleChallenge::canAnswer)
            .findFirst()
            .orElseThrow();
    if (!shown.canDecideAgain()) {
      // Even the shortest route of this type is a full review.
      assertThat(
              ReviewOutcome.of(shown.challenge().target().orElseThrow().review())
                  .map(
                      outcome ->
                          ((Step.Decision) outcome.decision().step())
                              .option(outcome.option())
                              .orElseThrow()
                              .holdsReview()))
          .as(reference)
          .contains(true);
      return;
    }
    world.execute(
        owner, reference, new ScrutinyCommand.DecideAgain(shown.challenge().sequence(), REASONS));

    CaseState after = CaseState.read(world, reference);
    ReviewStepKey decision = shown.challenge().decision().orElseThrow();
    assertThat(after.assessment().step(decision.review(), decision.step()).orElseThrow().state())
        .as(reference)
        .isEqualTo(StepStatus.State.OPEN);
    assertThat(after.tasks())
        .as(reference)
        .noneMatch(left -> left.isOverdue(after.now()) || left.equals(task));
    assertThat(settledDeadlines(after)).as(reference).isEqualTo(settledDeadlines(before));
  }

  /**
   * Returns the due date and state of each deadline of work that was done, whether or not it is
   * reopened.
   */
  private static Set<String> settledDeadlines(CaseState state) {
    return state.assessment().reviews().stream()
        .flatMap(review -> Stream.concat(review.retired().stream(), review.steps().stream()))
        .filter(status -> !(status.step().owner() instanceof Owner.ByAgency))
        .flatMap(status -> status.due().stream())
        .filter(due -> due.met().isPresent())
        .map(due -> due.step() + " " + due.day() + " " + due.state())
        .collect(Collectors.toSet());
  }

  private static List<Task> tasks(World world, String reference) {
    return CaseState.read(world, reference).tasks().stream()
        .filter(task -> task.kind() == Task.Kind.ANSWER_CHALLENGE)
        .toList();
  }

  /** Returns the cases that were sampled. There are none if no one in the partnership audits. */
  private static List<String> disagreeInAudit(World world) {
    ScrutinyAuditService audits = world.casework().scrutinyAudits();
    for (ReviewType type : world.framework().matterTypes()) {
      for (PersonId person :
          ScrutinyRules.reportStep(type).isPresent()
              ? world.cast().everyone()
              : List.<PersonId>of()) {
        TenantUser auditor = world.cast().user(person);
        if (audits.begin(
                auditor,
                new ScrutinyAuditCommand.BeginScrutinyAudit(type.id()),
                CommandOptions.now())
            instanceof Outcome.Done<ScrutinyAuditView> begun) {
          List<String> sample = disagree(world, auditor, done(begun).reference(), type);
          if (!sample.isEmpty()) {
            return sample;
          }
        }
      }
    }
    return List.of();
  }

  private static List<String> disagree(
      World world, TenantUser auditor, String audit, ReviewType type) {
    ScrutinyAuditService audits = world.casework().scrutinyAudits();
    Function<ScrutinyAuditCommand, ScrutinyAuditView.Work> run =
        command ->
            done(audits.execute(auditor, audit, command, CommandOptions.now()))
                .work()
                .orElseThrow();
    LocalDate today = world.clock().today();
    List<String> sample =
        run.apply(
                new ScrutinyAuditCommand.TakeScrutinySample(
                    new SamplingFrame(today.minusYears(3), today, Optional.empty()),
                    50,
                    "1",
                    false))
            .sample()
            .drawn();
    Map<String, Value> answers =
        new HashMap<>(
            world.answers().to(ScrutinyRules.of(type).questions(), "", new Facts(Map.of())));
    answers.put(ScrutinyRules.VERDICT_ID, new Value.Choice("disagree"));
    answers.put(ScrutinyRules.REASONS_ID, new Value.Text(REASONS));
    for (int position = 1; position <= sample.size(); position++) {
      assertThat(run.apply(new ScrutinyAuditCommand.SaveWorksheet(position, answers)).completed())
          .isEqualTo(position);
    }
    long revision =
        run.apply(
                new ScrutinyAuditCommand.SaveScrutinyReport(
                    "", "Thresholds are too high.", List.of(), 0, false))
            .revision();
    done(
        audits.execute(
            auditor,
            audit,
            new ScrutinyAuditCommand.SubmitScrutinyReport(revision),
            CommandOptions.now()));
    return sample;
  }
}
