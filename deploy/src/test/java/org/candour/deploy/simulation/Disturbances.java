package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.PeopleView;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/** Changes who may see what, between the acts of a simulation. */
final class Disturbances {
  /** What can happen to a history. */
  enum Kind {
    ACTIONS_AGREED,
    CONFLICT_DECLARED,
    CONFLICT_LIFTED,
    DECLARATION_MADE,
    ACCESS_EXPIRES,
    RETURN_RESTRICTED,
    APPOINTMENT_ENDS,
    NAME_CORRECTED,
    WORDING_CORRECTED,
    VALUE_ERASED,
    DEADLINE_PASSES,
    MIDNIGHT_PASSES,
    PROJECTIONS_MISSING,
    JOBS_RUN
  }

  private final World world;
  private final PreviousReleaseNode previousRelease;
  private final ListAccessRun run;
  private final List<PersonId> leavers = new ArrayList<>();
  private int written;

  Disturbances(World world, PreviousReleaseNode previousRelease, ListAccessRun run) {
    this.world = world;
    this.previousRelease = previousRelease;
    this.run = run;
  }

  /** Makes it happen to a case, comparing the lists at each step. False if it cannot happen now. */
  boolean strike(Kind kind, CaseState state) {
    return switch (kind) {
      case ACTIONS_AGREED -> agreeActions(state);
      case CONFLICT_DECLARED -> declareConflict(state);
      case CONFLICT_LIFTED -> liftConflict(state);
      case DECLARATION_MADE -> declare(state);
      case ACCESS_EXPIRES -> grantAccessForToday(state);
      case RETURN_RESTRICTED -> restrictReturn(state);
      case APPOINTMENT_ENDS -> endAppointment(state);
      case NAME_CORRECTED -> correctName(state);
      case WORDING_CORRECTED -> correctWording(state);
      case VALUE_ERASED -> eraseValues(state);
      case DEADLINE_PASSES -> passDeadline(state);
      case MIDNIGHT_PASSES -> cross(midnight(), "midnight");
      case PROJECTIONS_MISSING -> {
        previousRelease.rewriteEveryCase();
        run.compare("Every case is as the previous release left it");
        yield true;
      }
      case JOBS_RUN -> {
        runJobs();
        yield true;
      }
    };
  }

  private void runJobs() {
    PartnershipService partnerships = world.casework().partnerships();
    partnerships.backfillCaseProjections(world.framework().partnership());
    partnerships.refreshTasks(world.framework().partnership());
    partnerships.backfillSummaries(world.framework().partnership());
    run.compare("The maintenance jobs run");
  }

  private <T> Optional<T> any(Stream<T> choices) {
    return world.dice().shuffled(choices.toList()).stream().findFirst();
  }

  /** The manager stays out of it, because the simulation reads every case as them. */
  private Optional<JournalSight> anyone(CaseState state, Predicate<JournalSight> wanted) {
    return any(
        run.sights(state).stream()
            .filter(sight -> !sight.caller.user().equals(world.cast().manager()))
            .filter(wanted));
  }

  private void onAccess(CaseState state, AccessCommand command) {
    run.write(
        state.reference() + " " + command,
        () ->
            Attempts.submit(
                options ->
                    world
                        .casework()
                        .access()
                        .execute(world.cast().manager(), state.reference(), command, options)));
  }

  private void onCase(CaseState state, CaseCommand command) {
    run.write(
        state.reference() + " " + command,
        () ->
            Attempts.result(
                world
                    .casework()
                    .cases()
                    .execute(
                        world.cast().manager(),
                        state.reference(),
                        command,
                        Attempts.options(EntryBasis.ACT, Optional.of("Agreed afterwards.")))));
  }

  private boolean hasAccess(CaseState before, PersonId person) {
    CaseState state = CaseState.read(world, before.reference());
    return Engine.checkAccess(state.file(), state.assessment(), person).open();
  }

  /**
   * One action has a named owner and one has none. They follow from a blind step if there is one.
   */
  private boolean agreeActions(CaseState state) {
    ReviewStatus review = state.assessment().reviews().get(0);
    List<ActionCommand.AgreeActions.Agreed> actions = new ArrayList<>();
    for (boolean named : List.of(true, false)) {
      String agency = world.dice().pick(world.cast().agencies());
      actions.add(
          new ActionCommand.AgreeActions.Agreed(
              "Check procedure " + ++written + ".",
              agency,
              named ? Optional.of(world.cast().contacts(agency).get(0)) : Optional.empty(),
              world.clock().today().plusDays(world.dice().between(0, 2)),
              Optional.of(Answers.TEXT),
              PlanRules.actionTypesOf(review.type()).stream().findFirst().map(Option::id)));
    }
    Optional<String> blindStep =
        any(review.type().blind().keySet().stream().sorted())
            .filter(step -> state.assessment().plan().isEmpty());
    onCase(
        state,
        new ActionCommand.AgreeActions(
            review.review(),
            blindStep,
            Optional.empty(),
            Optional.of("Improve procedure " + written + "."),
            actions,
            Optional.of(Answers.TEXT)));
    for (ActionStatus action :
        CaseState.read(world, state.reference()).assessment().plan().actions()) {
      if (state.assessment().plan().action(action.action()).isEmpty()) {
        world
            .tally()
            .agreed(
                state.reference(),
                action.action(),
                new TalliedAction(action.agency(), world.clock().today(), action.by()));
      }
    }
    return true;
  }

  private boolean declareConflict(CaseState state) {
    Optional<PersonId> person =
        anyone(state, sight -> sight.open && !sight.actions().isEmpty()).map(JournalSight::person);
    person.ifPresent(
        conflicted -> {
          onAccess(state, new AccessCommand.DeclareConflict(conflicted, Answers.TEXT));
          assertThat(hasAccess(state, conflicted)).isFalse();
        });
    return person.isPresent();
  }

  private boolean liftConflict(CaseState state) {
    Optional<PersonId> person =
        any(
            Engine.access(state.file()).conflicts().keySet().stream()
                .sorted(Comparator.comparing(PersonId::value)));
    person.ifPresent(
        conflicted -> onAccess(state, new AccessCommand.EndConflict(conflicted, Answers.TEXT)));
    return person.isPresent();
  }

  private boolean declare(CaseState state) {
    Optional<JournalSight> reader = anyone(state, JournalSight::mustDeclare);
    reader.ifPresent(
        sight ->
            run.write(
                state.reference() + " " + sight.person() + " declares",
                () -> world.openCase(sight.caller.user(), state.reference())));
    return reader.isPresent();
  }

  private boolean grantAccessForToday(CaseState state) {
    Set<PersonId> excluded = Engine.access(state.file()).excluded().keySet();
    Optional<JournalSight> outsider =
        anyone(state, sight -> !sight.open && !excluded.contains(sight.person()));
    if (outsider.isEmpty()) {
      return false;
    }
    TenantUser user = outsider.get().caller.user();
    Attempts.submit(
        options ->
            world
                .casework()
                .access()
                .requestAccess(user, state.reference(), Answers.TEXT, options));
    onAccess(state, new AccessCommand.GiveAccess(user.person(), world.clock().today()));
    world.openCase(user, state.reference());
    cross(midnight(), "the end of " + user.person() + "'s access");
    return !hasAccess(state, user.person());
  }

  private boolean restrictReturn(CaseState state) {
    for (ReviewStatus review : state.assessment().reviews()) {
      for (StepStatus step : review.steps()) {
        Set<String> questions =
            step.step().askedQuestions().stream()
                .filter(question -> question.field().kind() == FieldKind.NARRATIVE)
                .map(question -> question.field().id())
                .collect(Collectors.toSet());
        Optional<String> agency = any(step.agencies().stream().sorted());
        if (review.type().asksForReturn(step.step())
            && !questions.isEmpty()
            && agency.isPresent()) {
          ReturnChangeCommand restrict =
              new ReturnChangeCommand.RestrictReturn(
                  review.review(), step.step().id(), agency.get(), questions, Set.of());
          run.write(
              state.reference() + " " + restrict,
              () ->
                  Attempts.submit(
                      options ->
                          world
                              .casework()
                              .returnChanges()
                              .execute(
                                  world.cast().manager(), state.reference(), restrict, options)));
          return true;
        }
      }
    }
    return false;
  }

  private boolean endAppointment(CaseState state) {
    Optional<PersonId> found =
        anyone(
                state,
                sight ->
                    world.cast().everyone().contains(sight.person())
                        && world.cast().isReplaceable(sight.person())
                        && sight.ownTasks().size() + sight.ownActions().size() > 0)
            .map(JournalSight::person);
    found.ifPresent(
        leaver -> {
          world.cast().endAppointments(leaver);
          cross(midnight(), "the end of " + leaver + "'s appointment");
          assertThat(hasAccess(state, leaver)).isFalse();
          leavers.add(leaver);
          run.compare(world.cast().replace(leaver) + " takes over");
        });
    return found.isPresent();
  }

  /** Erases the name and address of the first person who left. */
  void erasePerson() {
    PersonId leaver = leavers.get(0);
    String label = "Name recorded: " + nameOf(leaver) + ":";
    erase(new ErasureScope.Partnership(), item -> item.label().startsWith(label), leaver.value());
    assertThat(label).doesNotContain(nameOf(leaver));
  }

  private String nameOf(PersonId person) {
    PeopleView people =
        world.casework().people().view(world.cast().manager(), Optional.empty()).orElseThrow();
    return PersonNames.nameOf(people.names(), person);
  }

  private boolean correctName(CaseState state) {
    KnownEntry facts = first(state, ReviewEvent.FactsRecorded.class).orElseThrow();
    List<String> names = CaseSubject.of(state.assessment().facts()).names();
    Optional<String> field =
        facts.event().answers().keySet().stream()
            .sorted()
            .filter(id -> names.contains(state.assessment().facts().of(id).displayText()))
            .findFirst();
    field.ifPresent(
        id ->
            onCase(
                state,
                new CorrectionCommand.Correct(
                    facts.sequence(),
                    id,
                    new Value.Text("Marlo Yewdale" + "e".repeat(++written)))));
    return field.isPresent();
  }

  private boolean correctWording(CaseState state) {
    Optional<KnownEntry> agreed =
        any(state.file().journal().activeEntries(ActionPlanEvent.ActionAgreed.class));
    agreed.ifPresent(
        entry ->
            onCase(
                state,
                new CorrectionCommand.Correct(
                    entry.sequence(),
                    ActionPlanEvent.ActionAgreed.TEXT,
                    new Value.Text("Rewrite procedure " + ++written + "."))));
    return agreed.isPresent();
  }

  /** Erases the first facts, which name the subject, and the wording of the first action. */
  private boolean eraseValues(CaseState state) {
    Optional<KnownEntry> agreed = first(state, ActionPlanEvent.ActionAgreed.class);
    if (agreed.isEmpty()) {
      return false;
    }
    Set<Long> entries =
        Set.of(
            agreed.get().sequence(),
            first(state, ReviewEvent.FactsRecorded.class).orElseThrow().sequence());
    erase(
        new ErasureScope.Case(state.reference()),
        item -> item.sequence().filter(entries::contains).isPresent(),
        state.reference() + " entries " + new TreeSet<>(entries));
    return true;
  }

  private void erase(ErasureScope scope, Predicate<StoredData.Item> chosen, String what) {
    ErasureService erasure = world.casework().erasure();
    TenantUser manager = world.cast().manager();
    Set<String> items =
        erasure.list(manager, scope).orElseThrow().items().stream()
            .filter(chosen)
            .map(StoredData.Item::id)
            .collect(Collectors.toSet());
    ErasureCommand.EraseItems erase = new ErasureCommand.EraseItems(items, "At their request.");
    run.write(
        "Erased: " + what,
        () -> Attempts.submit(options -> erasure.erase(manager, scope, erase, options)));
  }

  private static Optional<KnownEntry> first(CaseState state, Class<? extends JournalEvent> kind) {
    return state.file().journal().activeEntries(kind).findFirst();
  }

  /** Passes the next instant at which a task appears, or a task or a time limit falls due. */
  private boolean passDeadline(CaseState state) {
    Optional<Instant> next =
        Stream.concat(
                state.tasks().stream()
                    .flatMap(task -> Stream.of(task.timing().from(), task.dueBefore())),
                state.assessment().open().stream().map(StepDeadline::dueBefore))
            .flatMap(Optional::stream)
            .filter(world.clock().instant().plusSeconds(1)::isBefore)
            .min(Comparator.naturalOrder());
    return next.isPresent() && cross(next.get(), "a deadline of " + state.reference());
  }

  private Instant midnight() {
    return LondonTime.endOf(world.clock().today());
  }

  private boolean cross(Instant instant, String what) {
    run.compareAcross(instant, what);
    return true;
  }
}
