package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Under every policy, a question changes no step, and only its readers ever have its words. */
@Tag("simulation")
@Tag("invariant")
@Tag("long")
@Tag("database")
class QuestionInvariantTest {
  private static final String QUESTION = "Who is Yorick Pellam?";
  private static final String REPLY = "Yorick Pellam rang twice from the harbour office.";

  static Stream<Arguments> policies() {
    return Policy.namedOr(Policy.distinct()).stream()
        .flatMap(policy -> Stream.of(Arguments.of(policy, false), Arguments.of(policy, true)));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void a_reply_is_kept_from_other_agencies_and_can_be_found_and_erased(Policy policy, boolean moves)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, 1);
      Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
      ReviewType type =
          world.reviewTypes().stream()
              .filter(each -> each.steps().stream().anyMatch(each::asksForReturn))
              .findFirst()
              .orElseThrow();
      String reference = simulation.refer(type, Plot.Depth.DEEP);
      QuestionService service = world.services().questions();
      TenantUser manager = world.manager();
      world.openCase(manager, reference);
      while (simulation.isPlaying() && !service.view(manager, reference).orElseThrow().canAsk()) {
        simulation.playOneAct();
      }
      String agency =
          service.view(manager, reference).orElseThrow().askable().keySet().iterator().next();
      List<StepDeadline> before = CaseState.read(world, reference).assessment().open();

      var ask = new QuestionCommand.AskQuestion(Set.of(agency), QUESTION, world.clock().today());
      long id = Attempts.submit(service::execute, manager, reference, ask).all().get(0).id();
      assertThat(CaseState.read(world, reference).assessment().open()).isEqualTo(before);
      if (moves) {
        Event.CASE_MOVED.force(world, reference);
      }
      var reply =
          new QuestionCommand.ReplyToQuestion(
              id, REPLY, List.of(), true, Optional.of("Their manager"), Optional.of(true));
      Attempts.submit(service::execute, manager, reference, reply);

      for (PersonId person : world.cast().everyone()) {
        TenantUser user = world.cast().user(person);
        if (world.casework().cases().view(user, reference).isPresent()) {
          CaseView view = world.openCase(user, reference);
          if (view.isLimited()) {
            String read = List.copyOf(view.history()).toString();
            boolean own = view.caller().agencies().contains(agency);
            assertThat(read.contains(QUESTION)).as("%s has the question", person).isEqualTo(own);
            assertThat(read.contains(REPLY)).as("%s has the reply", person).isEqualTo(own);
          }
        }
      }

      CaseworkFixture office = world::casework;
      assertThat(office.recordsAbout(manager, "Yorick Pellam").toString()).contains(QUESTION);
      office.eraseText(manager, reference, "Yorick Pellam");
      assertThat(List.copyOf(office.view(manager, reference).history()).toString())
          .doesNotContain("Pellam");
    }
  }
}
