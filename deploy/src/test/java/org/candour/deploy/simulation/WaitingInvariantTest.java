package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.waiting.TaskContact;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.application.work.waiting.WaitingList;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Authority;
import org.candour.web.work.waiting.WaitingRow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads Waiting for others throughout a simulation, and chases all that it lists. */
@Tag("simulation")
@Tag("sampled")
@Tag("database")
@DisplayName("Waiting for others")
class WaitingInvariantTest {
  private static final int ACTS = TestScope.WHOLE ? 60 : 12;
  private static final int ACTS_BETWEEN_CHASES = 4;

  static List<Policy> policies() {
    return Policy.namedOr(
        TestScope.WHOLE ? Policy.distinct() : List.of(new Policy("mk-together", false)));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void has_a_contact_for_all_that_others_owe_and_no_chase_changes_a_date_or_figure(Policy policy)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, policy, 1);
      Simulation simulation = new Simulation(world, Observer.NONE);
      ReviewType type =
          world.reviewTypes().stream()
              .filter(each -> each.steps().stream().anyMatch(each::asksForReturn))
              .findFirst()
              .orElseThrow();
      String reference = simulation.refer(type, Plot.Depth.DEEP);
      int overdueChased = 0;
      for (int act = 1; simulation.isPlaying() && (act <= ACTS || overdueChased == 0); act++) {
        simulation.playOneAct();
        world.services().runBackfills(world.framework().partnership());
        checkRows(world, reference);
        if (act % ACTS_BETWEEN_CHASES == 0 && !rows(world, reference).isEmpty()) {
          world.clock().advance(Duration.ofDays(16));
          overdueChased += chase(world, reference);
        }
      }

      assertThat(simulation.faults()).isEmpty();
      assertThat(overdueChased).as("overdue tasks that were chased").isPositive();
    }
  }

  private static List<WaitingItem> rows(World world, String reference) {
    return world
        .casework()
        .waiting()
        .list(world.manager(), true, 1)
        .orElseThrow()
        .page()
        .rows()
        .stream()
        .filter(item -> item.row().reference().equals(reference))
        .toList();
  }

  /** The journal says which tasks are other people's, and who can do each. */
  private static void checkRows(World world, String reference) {
    CaseState state = CaseState.read(world, reference);
    Authority authority = state.file().authorityAt(state.now());
    List<PersonId> people = authority.people().toList();
    List<WaitingItem> rows = rows(world, reference);
    Stream<String> tasks =
        state.current().stream()
            .filter(task -> !task.owner().isBusinessUnit() || task.kind() == Task.Kind.RECORD_REPLY)
            .filter(
                task ->
                    task.kind() == Task.Kind.RECORD_REPLY
                        || task.owner().agency().isPresent()
                        || task.owner().code().startsWith("chair:")
                        || state.owners(task, people).noneMatch(authority::isBusinessUnit))
            .map(task -> task.step() + " " + task.owner().code());
    Stream<String> actions =
        state.liveActions().stream()
            .filter(
                action ->
                    action.state().isOpen()
                        && action.person().filter(authority::isBusinessUnit).isEmpty())
            .map(action -> action.action() + " agency:" + action.agency());
    assertThat(rows)
        .map(item -> item.task().step() + " " + item.task().owner().code())
        .containsExactlyInAnyOrderElementsOf(Stream.concat(tasks, actions).toList());
    assertThat(
            world
                .casework()
                .overview()
                .view(world.manager(), reference)
                .orElseThrow()
                .background()
                .waiting())
        .as("the case's own rows")
        .map(item -> item.id() + item.contact() + item.chase())
        .containsExactlyInAnyOrderElementsOf(
            rows.stream().map(item -> item.id() + item.contact() + item.chase()).toList());
    Caller caller = world.read(RequestContext::caller);
    for (WaitingItem item : rows) {
      if (!item.isAction()) {
        List<PersonId> owners =
            state
                .owners(item.task(), people)
                .filter(person -> !authority.isBusinessUnit(person))
                .toList();
        Optional<PersonId> contact =
            item.contact().filter(found -> !found.invited()).map(TaskContact::person);
        assertThat(contact.isPresent()).as("%s has a contact", item).isEqualTo(!owners.isEmpty());
        contact.ifPresent(person -> assertThat(owners).as("who can do %s", item).contains(person));
      }
      assertThat(WaitingRow.of(List.of(item), caller, state.now(), "").get(0).controls())
          .map(WaitingRow.Control::text)
          .startsWith(
              item.contact().isPresent()
                  ? "Send a reminder"
                  : item.isOutsideReply() ? "Record the reply" : "Add a contact");
    }
  }

  /** Reminds everyone, then records a promise for everything. Returns how much was overdue. */
  private static int chase(World world, String reference) {
    List<WaitingItem> rows = rows(world, reference);
    if (rows.isEmpty()) {
      return 0;
    }
    List<String> ids = rows.stream().map(WaitingItem::id).toList();
    LocalDate promised = world.clock().today().plusDays(30);
    List<Object> before = datesAndFigures(world, reference);
    ChaseCommand call =
        new ChaseCommand.RecordCall(
            ids, "", Map.of(reference, Answers.TEXT), Optional.of(promised));
    // An outside body cannot be emailed.
    for (ChaseCommand command :
        rows.stream().anyMatch(WaitingItem::isOutsideReply)
            ? List.of(call)
            : List.of(new ChaseCommand.RemindOfTasks(ids, false), call)) {
      Attempts.submit(
          options -> world.casework().waiting().execute(world.manager(), command, options));
      assertThat(datesAndFigures(world, reference)).as("after %s", command).isEqualTo(before);
      assertThat(rows(world, reference))
          .allSatisfy(
              item ->
                  assertThat(item.chase().map(Chase::day))
                      .as("%s", item)
                      .contains(world.clock().today()));
    }
    assertThat(rows(world, reference))
        .allSatisfy(item -> assertThat(item.chase().flatMap(Chase::promised)).contains(promised));
    return (int) rows.stream().filter(item -> item.row().overdue()).count();
  }

  private static List<Object> datesAndFigures(World world, String reference) {
    CaseState state = CaseState.read(world, reference);
    WaitingList list = world.casework().waiting().list(world.manager(), true, 1).orElseThrow();
    return List.of(
        state.tasks().stream()
            .map(task -> task.code() + task.timing() + task.standing(state.now()))
            .toList(),
        state.assessment().open().stream()
            .map(due -> due.step() + due.dueBefore() + due.state())
            .toList(),
        state.liveActions().stream().map(ActionStatus::dates).toList(),
        list.page().rows().stream()
            .map(item -> item.id() + item.task().timing() + item.row().overdue())
            .sorted()
            .toList(),
        List.of(list.overdue(), list.soon(), list.total()),
        world.casework().late().list(world.manager()).orElseThrow().items(),
        world
            .casework()
            .boardOverview()
            .view(world.manager(), Optional.empty())
            .orElseThrow()
            .totals());
  }
}
