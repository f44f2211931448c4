package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.Casework;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.LeadCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.store.DueFilter;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays a case while its lead officer changes, is away, is covered, has a conflict and leaves. */
@Tag("simulation")
@Tag("sampled")
@Tag("database")
@DisplayName("A case with a lead officer")
class LeadInvariantTest {
  private static final int ACTS = TestScope.WHOLE ? 6 : 1;

  private World world;
  private Simulation simulation;
  private String reference;
  private final Set<PersonId> unit = new HashSet<>();
  private int leftToColleagues;

  static List<Policy> policies() {
    return Policy.namedOr(
        TestScope.WHOLE ? Policy.distinct() : List.of(new Policy("mk-together", false)));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void hides_no_task_and_moves_no_date(Policy policy) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      world = World.open(installation, policy, 1);
      simulation = new Simulation(world, Observer.NONE, List.of(), false);
      ReviewType type =
          world.reviewTypes().stream()
              .filter(each -> each.steps().stream().anyMatch(each::asksForReturn))
              .findFirst()
              .orElseThrow();
      reference = simulation.refer(type, Plot.Depth.DEEP);
      PersonId manager = world.manager().person();
      PersonId first = world.cast().addUnitReader();
      PersonId second = world.cast().addUnitReader();
      unit.addAll(world.read(request -> request.authority().businessUnitMembers()));
      unit.forEach(member -> world.openCase(world.cast().user(member), reference));
      check(Set.of(manager));

      handOver(first);
      check(Set.of(first));
      away(first, Optional.empty());
      check(unit);
      away(first, Optional.of(second));
      check(Set.of(first, second));
      declareConflict(second);
      check(unit);

      handOver(manager);
      check(Set.of(manager));
      handOver(first);
      world.cast().endAppointments(first);
      world.clock().advance(Duration.ofDays(1));
      unit.remove(first);
      check(unit);
      assertThat(leftToColleagues).as("tasks that were in only some members' lists").isPositive();
    }
  }

  /** A change of lead alters no due date, lateness or figure. */
  private void handOver(PersonId to) {
    world
        .clock()
        .standStillAt(
            world.clock().instant(),
            () -> {
              List<Object> before = datesAndFigures();
              var change =
                  new LeadCommand.SetLeadOfficer(
                      Optional.of(to),
                      world.openCase(world.manager(), reference).lead().map(Officer::person));
              Attempts.submit(
                  world.casework().leads()::execute, world.manager(), reference, change);
              assertThat(world.openCase(world.manager(), reference).lead().map(Officer::person))
                  .contains(to);
              assertThat(datesAndFigures()).isEqualTo(before);
            });
  }

  private List<Object> datesAndFigures() {
    CaseState state = CaseState.read(world, reference).reassessed(world.clock().instant());
    Casework casework = world.casework();
    return List.of(
        state.tasks(),
        state.assessment().open().stream().map(StepDeadline::dueBefore).toList(),
        TaskList.dated(casework.lists(), world.manager(), false),
        casework.late().list(world.manager()).orElseThrow().items(),
        casework.boardOverview().view(world.manager(), Optional.empty()).orElseThrow().totals());
  }

  private void away(PersonId absent, Optional<PersonId> by) {
    LocalDate today = world.clock().today();
    var away =
        new PersonCommand.SetContactDetails(
            absent, Optional.empty(), Optional.of(new AwayPeriod(by, today, today.plusDays(300))));
    world
        .clock()
        .standStillAt(
            world.clock().instant(),
            () -> {
              List<Object> before = datesAndFigures();
              Attempts.submit(
                  options ->
                      world.casework().people().execute(world.cast().user(absent), away, options));
              assertThat(datesAndFigures()).isEqualTo(before);
            });
  }

  private void declareConflict(PersonId member) {
    Attempts.submit(
        world.casework().access()::execute,
        world.cast().user(member),
        reference,
        new AccessCommand.DeclareConflict(member, Answers.TEXT));
    unit.remove(member);
  }

  /**
   * Checks each of the journal's ready tasks, now and after each of a few acts. A task is the
   * unit's if every member can do it.
   *
   * @param responsible the members who should have the unit's tasks
   */
  private void check(Set<PersonId> responsible) {
    for (int act = 0; act <= ACTS; act++) {
      if (act > 0 && simulation.isPlaying()) {
        playOneAct();
      }
      world.clock().standStillAt(world.clock().instant(), () -> compare(responsible));
    }
  }

  /** An act can replace a member of the business unit, if a task was given to them by name. */
  private void playOneAct() {
    List<PersonId> before = world.cast().everyone();
    simulation.playOneAct();
    List<PersonId> after = world.cast().everyone();
    before.stream().filter(person -> !after.contains(person)).forEach(unit::remove);
    world.read(request -> request.authority().businessUnitMembers()).stream()
        .filter(member -> after.contains(member) && !before.contains(member))
        .forEach(unit::add);
  }

  private void compare(Set<PersonId> responsible) {
    CaseState state = CaseState.read(world, reference).reassessed(world.clock().instant());
    Map<PersonId, Set<String>> mine = new HashMap<>();
    for (PersonId member : unit) {
      mine.put(member, listed(member, TeamTasks.Whose.MINE));
    }
    Set<String> team = listed(world.manager().person(), TeamTasks.Whose.TEAM);
    Set<String> waiting =
        codes(
            world.read(
                request -> TaskQuery.of(request).others(List.of()).rows(DueFilter.all(), 0, 200)));
    for (Task task : state.current()) {
      List<PersonId> listedFor =
          unit.stream().filter(member -> mine.get(member).contains(task.code())).toList();
      if (!task.kind().isForAgency()
          && state.owners(task, List.copyOf(unit)).count() == unit.size()) {
        boolean pressing =
            task.lastDay().filter(day -> !day.isAfter(world.clock().today())).isPresent();
        assertThat(listedFor)
            .as("who has %s", task)
            .containsExactlyInAnyOrderElementsOf(pressing ? unit : responsible);
        assertThat(team).as("Team").contains(task.code());
        leftToColleagues += unit.size() - listedFor.size();
      } else {
        assertThat(
                waiting.contains(task.code())
                    || state.owners(task, listedFor).findAny().isPresent())
            .as("%s is on Waiting for others, or in the list of a member who can do it", task)
            .isTrue();
      }
    }
  }

  private Set<String> listed(PersonId member, TeamTasks.Whose whose) {
    return codes(
        world
            .casework()
            .home()
            .unitTasks(world.cast().user(member), whose, ListRows.WorkFilter.Due.ALL, 1, false)
            .orElseThrow(() -> new AssertionError(member + " has no list of the unit's tasks."))
            .tasks()
            .page()
            .rows());
  }

  private Set<String> codes(List<ListedTask> rows) {
    return rows.stream()
        .filter(row -> row.reference().equals(reference))
        .flatMap(row -> row.task().stream())
        .map(Task::code)
        .collect(Collectors.toSet());
  }
}
