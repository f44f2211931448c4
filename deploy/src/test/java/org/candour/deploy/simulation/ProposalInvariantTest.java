package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.ProposalEvent.ProposalAdopted;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.AdoptingSteps;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.commission.Commission;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Proposes in a full review under each policy, and plays it until every proposal is answered. */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
@DisplayName("A proposal counts for nothing until it is adopted, and must then be answered")
class ProposalInvariantTest {
  private static final String REVIEW = "review-1";
  private static final String WITH_ACTION = "Wind the quillwort clocks.";
  private static final String WITHOUT_ACTION = "Sweep the bladderwrack steps.";
  private static final String CHANGED = "Wind and dust the quillwort clocks.";
  private static final String ACTION = "Oil the marrowfat hinges.";

  /**
   * A way through a review.
   *
   * @param outcomes those that people choose wherever they are offered
   */
  record Route(Policy policy, String type, boolean hasReviewer, List<String> outcomes) {
    Route(String policy, String type, boolean hasReviewer, String... outcomes) {
      this(new Policy(policy, false), type, hasReviewer, List.of(outcomes));
    }
  }

  @AutoClose private final InstallationFixture installation = InstallationFixture.create();
  private World world;
  private Simulation simulation;
  private String reference;

  static Stream<Arguments> routes() {
    List<Policy> policies = Policy.namedOr(Policy.distinct());
    return Stream.of(
            new Route("stockport", "case-referral", true, "scr-consideration", "scr"),
            new Route("stockport", "case-referral", false, "malr"),
            new Route("dudley", "safeguarding-adult-review", true),
            new Route("mk-together", "adult-rapid-review", true, "sar", "signed-off"),
            new Route("kent", "practice-review", true),
            new Route(new Policy("children-and-adults", true), "adult-review", true, List.of()))
        .filter(route -> policies.contains(route.policy()))
        .flatMap(route -> Stream.of(Arguments.of(route, false), Arguments.of(route, true)));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void with_or_without_a_policy_move(Route route, boolean moves) {
    world = World.open(installation, route.policy(), 1);
    simulation = new Simulation(world, Observer.NONE, List.of(), false);
    reference =
        simulation.refer(
            world.framework().reviews().get(route.type()),
            new Plot(world.dice(), Plot.Depth.DEEP, route.outcomes()));
    TenantUser author = route.hasReviewer() ? awaitReviewer() : world.manager();
    boolean hasPlan = steps().forActions().isPresent();

    String figures = figures();
    recommend(author, Optional.empty(), WITH_ACTION);
    recommend(author, Optional.empty(), WITHOUT_ACTION);
    if (hasPlan) {
      proposeAction();
    }
    assertThat(figures()).isEqualTo(figures);
    if (moves) {
      Event.CASE_MOVED.force(world, reference);
    } else {
      assertOnlyThePackHasIt(hasPlan);
    }

    playUntil(state -> PlanProposals.in(state.file().journal()).isEmpty());
    ActionPlan plan = state().assessment().plan();
    assertThat(plan.recommendations())
        .map(made -> made.text().displayText())
        .containsOnlyOnce(WITH_ACTION, WITHOUT_ACTION);
    String first = adoptedAs("proposal-1");
    assertThat(plan.actions())
        .filteredOn(action -> action.description().displayText().equals(ACTION))
        .map(ActionStatus::recommendation)
        .isEqualTo(hasPlan ? List.of(Optional.of(first)) : List.of());

    // A sign-off can follow the plan, so that no step is left to answer what it adopts.
    if (steps().forRecommendations().isPresent()) {
      recommend(author, Optional.of(first), CHANGED);
    }
    playUntil(
        state ->
            PlanProposals.in(state.file().journal()).isEmpty()
                && state.assessment().plan().unanswered().isEmpty());
    assertThat(state().file().journal().active(ProposalAdopted.class))
        .hasSize((int) PlanProposals.in(state().file().journal()).nextNumber() - 1);

    CaseworkFixture office = world::casework;
    assertThat(office.recordsAbout(world.manager(), "bladderwrack steps")).hasSize(1);
    office.eraseText(world.manager(), reference, "bladderwrack");
    assertThat(office.recordsAbout(world.manager(), "bladderwrack steps")).isEmpty();
  }

  private TenantUser awaitReviewer() {
    playUntil(state -> !Commission.in(state.file().journal(), REVIEW).current().isEmpty());
    return world.cast().user(world.cast().contacts(Appointment.NO_AGENCY).get(0));
  }

  private void recommend(TenantUser author, Optional<String> changes, String text) {
    world.openCase(author, reference);
    world.execute(
        author,
        reference,
        new ProposalCommand.ProposeRecommendation(
            REVIEW, changes, text, Optional.of(Answers.TEXT)));
  }

  private void proposeAction() {
    Agreed action =
        new Agreed(
            ACTION,
            agency(),
            Optional.of(owner()),
            dueOn(),
            Optional.of(Answers.TEXT),
            Optional.empty());
    world.openCase(world.manager(), reference);
    world.execute(
        world.manager(),
        reference,
        new ProposalCommand.ProposeActions(
            REVIEW,
            Optional.of("proposal-1"),
            Optional.empty(),
            List.of(action),
            Optional.empty()));
  }

  private void assertOnlyThePackHasIt(boolean hasPlan) {
    assertThat(new Observations(world, installation).of(owner(), reference).toString())
        .doesNotContain(ACTION, "action-1");

    world.makePack(reference, REVIEW);
    world.services().packGenerator().run("node", true);
    PackTarget target = new PackTarget.OfReview(reference, REVIEW);
    String pack =
        world.services().packs().view(world.manager(), target, 1).orElseThrow().parts().toString();
    assertThat(pack).contains(WITH_ACTION, WITHOUT_ACTION);
    assertThat(pack.contains(ACTION)).isEqualTo(hasPlan);
  }

  /** Fails if the review completes on the way while a recommendation is unanswered. */
  private void playUntil(Predicate<CaseState> reached) {
    for (CaseState state = state(); !reached.test(state); ) {
      assertThat(simulation.isPlaying()).as("%s", simulation.log()).isTrue();
      simulation.playOneAct();
      assertThat(simulation.faults()).isEmpty();
      state = state();
      tallyAdoptedAction(state);
      if (!state.assessment().plan().unanswered().isEmpty()) {
        assertThat(review(state).ended()).as("%s", simulation.log()).isEmpty();
        assertThat(state.assessment().concluded()).isFalse();
        assertThat(state.tasks()).isNotEmpty();
      }
    }
  }

  /** The simulation reports only on the actions that it has tallied. */
  private void tallyAdoptedAction(CaseState state) {
    state.assessment().plan().actions().stream()
        .filter(action -> action.description().displayText().equals(ACTION))
        .filter(action -> action.updates().isEmpty())
        .forEach(
            action ->
                world
                    .tally()
                    .agreed(
                        reference,
                        action.action(),
                        new TalliedAction(agency(), world.clock().today(), dueOn())));
  }

  private String adoptedAs(String proposal) {
    return PlanProposals.in(state().file().journal()).currentId(proposal);
  }

  private CaseState state() {
    return CaseState.read(world, reference);
  }

  private static ReviewStatus review(CaseState state) {
    return state.assessment().review(REVIEW).orElseThrow();
  }

  private AdoptingSteps steps() {
    return new AdoptingSteps(review(state()));
  }

  private LocalDate dueOn() {
    return world.clock().today().plusYears(5);
  }

  private String agency() {
    List<String> agencies = world.cast().agencies();
    return agencies.get(agencies.size() - 1);
  }

  private PersonId owner() {
    return world.cast().contacts(agency()).get(0);
  }

  private String figures() {
    return world.read(request -> new ReviewSummaryQuery(request).read()).reviews().toString();
  }
}
