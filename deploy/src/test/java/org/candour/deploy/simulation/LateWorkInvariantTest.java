package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.LeadCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Officer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.launch.TestScope;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets a case's dates pass, and compares the late list, the board paper and the reminders with its
 * journal. {@link ListAccessTest} does the same for the other lists.
 */
@Tag("simulation")
@Tag("sampled")
@Tag("database")
@DisplayName("As work falls due")
class LateWorkInvariantTest {
  private static final int DAYS = TestScope.WHOLE ? 45 : 24;

  /** How long a task is overdue before every policy has sent a reminder. */
  private static final Duration GRACE = Duration.ofDays(10);

  private record Sent(PersonId person, String task, MailKind kind) {}

  private World world;
  private String reference;
  private PersonId lead;
  private final Set<Sent> sent = new HashSet<>();
  private final Set<String> rowsSeen = new HashSet<>();
  private final Set<String> cases = new HashSet<>();
  private Set<PersonId> unit = Set.of();

  static List<Policy> policies() {
    return Policy.namedOr(
        TestScope.WHOLE ? Policy.distinct() : List.of(new Policy("mk-together", false)));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void the_late_list_the_paper_and_the_reminders_agree_with_the_journal(Policy policy)
      throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      open(installation, policy);
      pass(Set.of(lead));
    }
  }

  @Test
  void early_reminders_reach_the_cover_of_a_lead_who_is_away() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      PersonId cover = open(installation, new Policy("mk-together", false));

      LocalDate today = world.clock().today();
      var away =
          new PersonCommand.SetContactDetails(
              lead,
              Optional.empty(),
              Optional.of(new AwayPeriod(Optional.of(cover), today, today.plusDays(DAYS))));
      Attempts.submit(
          options -> world.casework().people().execute(world.cast().user(lead), away, options));
      pass(Set.of(lead, cover));
    }
  }

  /**
   * Opens a case that has a lead officer, in which an agency owes a return. Returns a colleague.
   */
  private PersonId open(InstallationFixture installation, Policy policy) {
    world = World.open(installation, policy, 1);
    Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
    PersonId colleague = world.cast().addUnitReader();
    lead = world.cast().addUnitReader();
    unit =
        world.read(
            request ->
                request.authority().businessUnitMembers().stream()
                    .filter(request.data().reachablePeople()::contains)
                    .collect(Collectors.toSet()));
    reference =
        simulation.refer(
            world.reviewTypes().stream()
                .filter(type -> type.steps().stream().anyMatch(type::asksForReturn))
                .findFirst()
                .orElseThrow(),
            Plot.Depth.DEEP);
    while (simulation.isPlaying()
        && state().current().stream().noneMatch(task -> task.kind() == Task.Kind.RETURN)) {
      simulation.playOneAct();
    }
    unit.forEach(member -> world.openCase(world.cast().user(member), reference));
    Attempts.submit(
        world.casework().leads()::execute,
        world.manager(),
        reference,
        new LeadCommand.SetLeadOfficer(
            Optional.of(lead),
            world.openCase(world.manager(), reference).lead().map(Officer::person)));
    promiseEverything();
    return colleague;
  }

  /** A promise stops no reminder, and leaves the work late. */
  private void promiseEverything() {
    List<String> ids =
        world
            .casework()
            .waiting()
            .list(world.manager(), true, 1)
            .orElseThrow()
            .page()
            .rows()
            .stream()
            .filter(item -> item.row().reference().equals(reference))
            .map(WaitingItem::id)
            .toList();
    var call =
        new ChaseCommand.RecordCall(
            ids,
            "",
            Map.of(reference, Answers.TEXT),
            Optional.of(world.clock().today().plusDays(60)));
    Attempts.submit(options -> world.casework().waiting().execute(world.manager(), call, options));
  }

  private CaseState state() {
    return CaseState.read(world, reference).reassessed(world.clock().instant());
  }

  /**
   * @param responsible the members who should get the unit's early reminders
   */
  private void pass(Set<PersonId> responsible) {
    Instant start = world.clock().instant();
    world
        .clock()
        .advance(
            Duration.between(
                start, LondonTime.endOf(world.clock().today()).plus(Duration.ofHours(10))));
    for (int day = 1; day < DAYS; day++) {
      boolean withLists = day % 7 == 2;
      world
          .clock()
          .standStillAt(
              world.clock().instant(),
              () -> {
                CaseState state = state();
                checkReminders(state, responsible);
                if (withLists) {
                  checkLateList(state);
                }
              });
      world.clock().advance(Duration.ofDays(1));
    }
    CaseState end = state();
    for (Task task : end.current()) {
      if (task.kind().isStep()
          && task.kind() != Task.Kind.CHASE
          && !task.isOverdue(start)
          && task.isOverdue(end.now().minus(GRACE))) {
        cases.add(task.kind() == Task.Kind.RETURN ? "promised return" : "other late task");
        assertThat(sent)
            .as("the reminders that %s is overdue", task)
            .containsAll(
                end.owners(
                        task,
                        task.owner().isBusinessUnit()
                            ? List.copyOf(unit)
                            : task.owner().agency().map(world.cast()::contacts).orElse(List.of()))
                    .map(person -> new Sent(person, task.code(), MailKind.LATE))
                    .toList());
      }
    }
    if (world.framework().partnership().value().startsWith("mk-together")) {
      assertThat(cases).contains("early", "for everyone", "promised return", "overdue line");
    }
  }

  private void checkReminders(CaseState state, Set<PersonId> responsible) {
    PartnershipId partnership = world.framework().partnership();
    world.casework().reminders().enqueue(partnership);
    Set<Sent> today = new HashSet<>();
    for (OutboxRow row :
        world.read(
            request ->
                request.repository(OutboxRepository.class).since(partnership, state.now()))) {
      Stream.of(MailKind.SOON, MailKind.LATE)
          .filter(kind -> kind.code().equals(row.kind()) && rowsSeen.add(row.id()))
          .forEach(kind -> today.add(new Sent(row.person(), row.about(), kind)));
    }
    sent.addAll(today);
    assertThat(today).map(Sent::task).isSubsetOf(state.current().stream().map(Task::code).toList());

    for (Task task : state.current()) {
      List<Sent> now = today.stream().filter(each -> each.task().equals(task.code())).toList();
      for (Sent each : now) {
        assertThat(state.owners(task, List.of(each.person()))).as("who owes %s", task).isNotEmpty();
        assertThat(each.kind() == MailKind.SOON || task.isOverdue(state.now()))
            .as("%s is right", each)
            .isTrue();
      }
      if (!now.isEmpty()
          && !task.kind().isForAgency()
          && state.owners(task, List.copyOf(unit)).count() == unit.size()) {
        boolean early = task.lastDay().orElseThrow().isAfter(world.clock().today());
        cases.add(early ? "early" : "for everyone");
        assertThat(
                sent.stream()
                    .filter(
                        each ->
                            each.task().equals(task.code()) && each.kind() == now.get(0).kind()))
            .map(Sent::person)
            .as("who has been reminded of %s by %s", task, state.now())
            .containsExactlyInAnyOrderElementsOf(early ? responsible : unit);
      }
    }
  }

  private void checkLateList(CaseState state) {
    TenantUser manager = world.manager();
    LateList list = world.casework().late().list(manager).orElseThrow();
    List<String> listed =
        list.items().stream()
            .filter(
                item -> item.reference().equals(reference) && item.kind() == LateItem.Kind.REVIEW)
            .flatMap(item -> item.tasks().stream())
            .filter(line -> line.standing() == Task.Standing.OVERDUE)
            .map(LateItem.Line::step)
            .toList();
    List<String> overdue =
        state.assessment().open().stream()
            .filter(
                due ->
                    !due.target()
                        && due.dueBefore().filter(late -> !state.now().isBefore(late)).isPresent())
            .map(StepDeadline::step)
            .toList();
    assertThat(Set.copyOf(listed)).as("the overdue steps").isEqualTo(Set.copyOf(overdue));
    listed.forEach(step -> cases.add("overdue line"));

    LateCounts counts = list.counts();
    assertThat(counts.count(LateItem.Kind.REVIEW, Task.Standing.OVERDUE))
        .isEqualTo(overdue.isEmpty() ? 0 : 1);
    assertThat(world.casework().late().counts(manager)).as("the count").contains(counts);
    LateList paper = world.read(request -> new LateListQuery(request).forPaper(Optional.empty()));
    assertThat(paper.counts()).as("the board paper's count").isEqualTo(counts);
    assertThat(
            world
                .casework()
                .home()
                .today(manager, false)
                .orElseThrow()
                .late()
                .orElseThrow()
                .headline())
        .as("Home's count")
        .isEqualTo(counts.headline());
  }
}
