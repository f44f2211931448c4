package org.candour.deploy.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.config.lint.UnreachableSteps;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/**
 * The simulation's people, in a partnership of their own in a running service's database. It says
 * whose turn it is, as a reminder would, but does none of their work.
 */
public final class SimulatedPartnership {
  private static final SessionLimits SESSIONS =
      new SessionLimits(
          Duration.ofHours(1), Duration.ofDays(1), Duration.ofMinutes(5), Duration.ofHours(1));

  private final Store store;
  private final InstantSource clock;
  private final World world;

  /** The order in which a well-run case takes the tasks that it has at one time. */
  public enum Urgency {
    AT_ONCE,
    BEFORE_THE_MEETING,
    AT_THE_MEETING,
    LAST
  }

  /**
   * A task that someone can do now.
   *
   * @param id tells it from the case's other tasks
   * @param words what its link says
   * @param owners the people who may do it
   * @param fromAnAgency whether it is an agency's answer to a request
   * @param namesCase false if it is about a whole meeting
   */
  public record Turn(
      String id,
      String words,
      List<String> owners,
      Urgency urgency,
      boolean fromAnAgency,
      boolean namesCase) {}

  private SimulatedPartnership(Store store, InstantSource clock, World world) {
    this.store = store;
    this.clock = clock;
    this.world = world;
  }

  /** Returns the text of each bundled framework and of the template, by id. */
  public static Map<String, String> policies() {
    return Policy.distinct().stream()
        .collect(Collectors.toMap(Policy::id, policy -> policy.text().utf8()));
  }

  /** Returns the names of the types of review for which a policy takes referrals. */
  public static List<String> reviewTypes(String policy) {
    return InstallationFixture.TEXTS.published(ByteString.utf8(policy)).reviews().values().stream()
        .filter(type -> !type.isMatter() && !type.isAssurance() && type.until().isEmpty())
        .map(ReviewType::name)
        .toList();
  }

  /** Opens a partnership under this id, fills its roles and turns on its public form. */
  public static SimulatedPartnership open(
      Store store, InstantSource clock, String id, String policy) {
    Services services = Services.on(store, LondonTime.dayOf(clock.instant()));
    String own = policy.replaceFirst("(?m)^partnership: .*", "partnership: " + id);
    Framework framework = World.provision(store, services, ByteString.utf8(own));
    World world = World.of(services, framework, 1, id + "-");
    TenantUser manager = world.manager();
    SavePrivacyNotice notice =
        new SavePrivacyNotice(Answers.TEXT, Answers.TEXT, Answers.TEXT, Answers.TEXT, "", true);
    Attempts.submit(options -> world.casework().privacyNotices().save(manager, notice, options));
    Attempts.submit(options -> world.casework().referralInbox().turn(manager, true, options));
    return new SimulatedPartnership(store, clock, world);
  }

  /** Returns the same partnership after its service has been started again. */
  public SimulatedPartnership reopened(Store reopened) {
    Services services = Services.on(reopened, LondonTime.dayOf(clock.instant()));
    return new SimulatedPartnership(
        reopened,
        clock,
        new World(services, world.framework(), world.cast(), world.dice(), world.tally()));
  }

  public String id() {
    return world.framework().partnership().value();
  }

  public String manager() {
    return world.manager().person().value();
  }

  public static String emailAddress(String person) {
    return Cast.address(new PersonId(person));
  }

  /** Returns the address of someone with an account and no role, who can be made a reviewer. */
  public String outsider() {
    return Cast.address(world.cast().addOutsider());
  }

  /** Starts a session, as the service does once the identity provider has vouched for someone. */
  public String signIn(String person) {
    return new SessionService(store, clock, SESSIONS)
        .begin(new PersonId(person), Optional.empty())
        .value();
  }

  /** Returns someone of whom the partnership has never heard. */
  public String stranger() {
    return world.cast().stranger().value();
  }

  /**
   * Accepts an invitation, as the service does when someone signs in from its link and the identity
   * provider vouches for their address.
   */
  public void acceptInvitation(String stranger, String secret) {
    PersonId person = new PersonId(stranger);
    AccountProfile profile =
        AccountProfile.fromClaims(Map.of("email", Cast.address(person), "email_verified", true));
    Attempts.result(
        world
            .casework()
            .invitationAcceptance()
            .acceptInvitation(world.cast().user(person), profile, Secret.of(secret).orElseThrow()));
    world.cast().admit(person);
  }

  /** Returns what can be done in a case now. */
  public List<Turn> turns(String reference) {
    CaseState state = read(reference);
    return Stream.concat(
            state.current().stream()
                .sorted(Comparator.comparingInt(task -> position(state, task)))
                .map(task -> confirmation(state, task).orElseGet(() -> turn(state, task))),
            state.liveActions().stream().map(action -> turn(reference, action)))
        .toList();
  }

  private Turn turn(CaseState state, Task task) {
    boolean fromAnAgency = task.kind() == Task.Kind.RETURN || task.kind() == Task.Kind.REPLY;
    List<PersonId> people = new ArrayList<>(world.cast().everyone());
    if (fromAnAgency) {
      // The agencies' own contacts were appointed last.
      Collections.reverse(people);
    }
    return new Turn(
        TaskList.line(task) + task.owner(),
        task.name(),
        state.owners(task, people).map(PersonId::value).toList(),
        urgency(state, task),
        fromAnAgency,
        true);
  }

  /** Returns where a task's step comes in its review. A task that has no step comes first. */
  private static int position(CaseState state, Task task) {
    return state
        .assessment()
        .review(task.review())
        .map(review -> review.type().steps().stream().map(Step::id).toList().indexOf(task.step()))
        .orElse(-1);
  }

  private static boolean followsOpenReturn(CaseState state, Task task) {
    return task.kind() == Task.Kind.DO
        && state.current().stream()
            .anyMatch(
                other ->
                    other.kind() == Task.Kind.RETURN
                        && position(state, other) < position(state, task));
  }

  private static boolean awaitsDecision(CaseState state) {
    return state.assessment().reviews().stream()
            .anyMatch(review -> ReviewOutcome.of(review).isEmpty())
        || state.current().stream().anyMatch(task -> task.kind() == Task.Kind.APPROVE);
  }

  private static Urgency urgency(CaseState state, Task task) {
    if (task.kind() == Task.Kind.SEND_PACK
        || followsOpenReturn(state, task)
        || meetingWork(state, task, MeetingTask.Kind.PAPERS).isPresent()) {
      return Urgency.BEFORE_THE_MEETING;
    }
    if (task.kind() == Task.Kind.DECIDE_AT_MEETING) {
      return Urgency.AT_THE_MEETING;
    }
    boolean followsActions =
        state
            .step(task)
            .map(status -> status.step().items())
            .filter(items -> items.isFor(StepItems.ForEach.ACTION) || items.reportsOnActions())
            .isPresent();
    return followsActions
            || (task.kind() == Task.Kind.PREPARE_REPORT && awaitsDecision(state))
            || task.kind() == Task.Kind.CHASE
            || meetingWork(state, task, MeetingTask.Kind.MINUTES).isPresent()
        ? Urgency.LAST
        : Urgency.AT_ONCE;
  }

  /** Returns the decision whose meeting a task is for, if this kind of work completes the task. */
  private static Optional<String> meetingWork(CaseState state, Task task, MeetingTask.Kind kind) {
    return task.kind() == Task.Kind.DO
            && state.step(task).map(StepStatus::step).orElse(null) instanceof Step.Obligation duty
        ? duty.completedBy(kind)
        : Optional.empty();
  }

  /** Once the minutes that a task needs have been sent, it is the chair's turn. */
  private Optional<Turn> confirmation(CaseState state, Task task) {
    TenantUser manager = world.manager();
    return meetingWork(state, task, MeetingTask.Kind.MINUTES).stream()
        .flatMap(
            decision ->
                world.openCase(manager, state.reference()).meetings().stream()
                    .filter(meeting -> meeting.step().equals(decision)))
        .flatMap(meeting -> world.minutes(manager, meeting).stream())
        .filter(minutes -> minutes.state() == MinutesView.State.SENT)
        .map(
            minutes ->
                new Turn(
                    minutes.meeting(),
                    "Confirm the minutes",
                    List.of(world.cast().named(minutes.sent().orElseThrow().chair()).value()),
                    Urgency.LAST,
                    false,
                    false))
        .findFirst();
  }

  private Turn turn(String reference, ActionStatus action) {
    TenantUser owner =
        action.state().waits()
            ? world.manager()
            : world.cast().of(action.agency()).stream()
                .map(world.cast()::user)
                .filter(
                    user ->
                        TaskList.read(world, user, reference).actions().contains(action.action()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The action is on nobody's list."));
    return new Turn(
        action.action() + action.state(),
        action.description().displayText(),
        List.of(owner.person().value()),
        Urgency.AT_ONCE,
        false,
        true);
  }

  /** Whether a notice is waiting for its emails to go. */
  public boolean isSendingNotice(String reference) {
    return read(reference).tasks().stream()
        .anyMatch(task -> task.kind() == Task.Kind.CHECK_DELIVERY);
  }

  /** Brings a case's meetings forward to this moment, in place of waiting for them. */
  public void beginMeetings(String reference) {
    TenantUser manager = world.manager();
    Instant now = read(reference).now();
    Set<String> begun = new HashSet<>(); // one meeting may have several of the case's items
    for (CaseView.MeetingLink meeting : world.openCase(manager, reference).meetings()) {
      if (meeting.startsAt().start().isAfter(now)
          && begun.add(meeting.body() + "/" + meeting.meeting())) {
        ScheduleCommand move =
            new ScheduleCommand.RescheduleMeeting(
                new AtInstant(now.truncatedTo(ChronoUnit.MINUTES)));
        Attempts.submit(
            options ->
                world
                    .casework()
                    .meetings()
                    .execute(manager, meeting.body(), meeting.meeting(), move, options));
      }
    }
  }

  /** Returns the name of every outcome that a case has had, including those that went back. */
  public List<String> outcomes(String reference) {
    CaseState state = read(reference);
    return state
        .file()
        .journal()
        .active()
        .map(KnownEntry::event)
        .filter(event -> ReviewJournalIndex.outcomeOf(event).isPresent())
        .map(
            event ->
                UnreachableSteps.label(
                    ReviewStepKey.from(event)
                        .flatMap(key -> state.assessment().stepDefinition(key.review(), key.step()))
                        .orElseThrow(),
                    ReviewJournalIndex.outcomeOf(event).orElseThrow()))
        .toList();
  }

  public boolean isOver(String reference) {
    return read(reference).isOver();
  }

  /** Returns when a case that has nothing to do now will next have a task. */
  public Optional<Instant> nextTask(String reference) {
    CaseState state = read(reference);
    return state.tasks().stream()
        .flatMap(task -> task.timing().from().stream())
        .filter(state.now()::isBefore)
        .min(Comparator.naturalOrder());
  }

  /** Describes a case's tasks, for a failure's message. */
  public String describe(String reference) {
    return read(reference).tasks().toString();
  }

  private CaseState read(String reference) {
    world.clock().standStillAt(clock.instant(), () -> {});
    return CaseState.read(world, reference);
  }
}
