package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.form.FieldKind;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.Task;

/** The events that change who may see a case, or part of it. */
record AccessChanges(Scene at) {

  boolean conflictContact() {
    return at.withAny(
        at.returns()
            .flatMap(
                task ->
                    AccessEngine.access(at.state().file())
                        .representativesOf(task.owner().agency().orElseThrow())
                        .contact()
                        .stream()),
        this::declareConflict);
  }

  boolean conflictReader() {
    return anyone(sight -> sight.open && !sight.actions().isEmpty())
        .anyMatch(this::declareConflict);
  }

  boolean declareConflict(PersonId person) {
    execute(
        at.world().cast().user(person), new AccessCommand.DeclareConflict(person, Answers.TEXT));
    at.world().cast().noteConflict(person, at.reference());
    assertThat(hasAccess(person)).as("%s's access after a conflict", person).isFalse();
    return true;
  }

  boolean liftConflict() {
    return at.withAny(
        AccessEngine.access(at.state().file()).conflicts().keySet().stream()
            .sorted(Comparator.comparing(PersonId::value)),
        person -> execute(at.manager(), new AccessCommand.EndConflict(person, Answers.TEXT)));
  }

  boolean declare() {
    Optional<TenantUser> reader =
        anyone(JournalSight::mustDeclare).map(at.world().cast()::user).findFirst();
    reader.ifPresent(
        user ->
            at.watcher()
                .write(
                    at.reference() + " " + user.person() + " declares",
                    () -> at.world().openCase(user, at.reference())));
    return reader.isPresent();
  }

  boolean grantAccessForToday() {
    Set<PersonId> excluded = AccessEngine.access(at.state().file()).excluded().keySet();
    return anyone(sight -> !sight.open && !excluded.contains(sight.person()))
        .anyMatch(this::grantAccessForToday);
  }

  private boolean grantAccessForToday(PersonId person) {
    World world = at.world();
    TenantUser user = world.cast().user(person);
    Attempts.submit(world.casework().access()::requestAccess, user, at.reference(), Answers.TEXT);
    execute(at.manager(), new AccessCommand.GrantAccess(person, world.clock().today()));
    world.openCase(user, at.reference());
    at.passMidnight("the end of " + person + "'s access");
    return !hasAccess(person);
  }

  boolean restrictReturn() {
    return at.withAny(
        at.state().assessment().reviews().stream().flatMap(AccessChanges::restrictions),
        restrict ->
            at.submit(at.world().casework().returnRequests()::change, at.manager(), restrict));
  }

  private static Stream<ReturnChangeCommand> restrictions(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> review.type().asksForReturn(step.step()) && !narratives(step).isEmpty())
        .sorted(Comparator.comparing(step -> step.step().id()))
        .flatMap(
            step ->
                step.agencies().stream()
                    .map(
                        agency ->
                            new ReturnChangeCommand.RestrictReturn(
                                review.review(),
                                step.step().id(),
                                agency,
                                narratives(step),
                                Set.of())));
  }

  private static Set<String> narratives(StepStatus step) {
    return step.step().askedQuestions().stream()
        .filter(question -> question.field().kind() == FieldKind.NARRATIVE)
        .map(question -> question.field().id())
        .collect(Collectors.toSet());
  }

  /** A task that was given to someone by name is the likeliest to be stranded, so they go first. */
  boolean replaceOwner() {
    CaseState state = at.state();
    Cast cast = at.world().cast();
    List<Task> named = state.current().stream().filter(task -> task.owner().isPerson()).toList();
    Stream<PersonId> owners =
        named.isEmpty()
            ? Stream.concat(
                firstOwners(state.current()),
                state.liveActions().stream()
                    .map(action -> ActionWork.ownerOf(at.world(), action).person()))
            : firstOwners(named);
    return at.withAny(
        owners.filter(cast.everyone()::contains).filter(cast::isReplaceable),
        leaver -> {
          cast.endAppointments(leaver);
          at.passMidnight("the end of " + leaver + "'s appointment");
          assertThat(hasAccess(leaver)).as("%s's access after leaving", leaver).isFalse();
          at.watcher().note(cast.replace(leaver) + " takes over");
          return true;
        });
  }

  private Stream<PersonId> firstOwners(List<Task> tasks) {
    return tasks.stream()
        .flatMap(task -> at.state().owners(task, at.world().cast().everyone()).limit(1));
  }

  /** Picks one person, if any fits. Never the manager, as whom the simulation reads every case. */
  private Stream<PersonId> anyone(Predicate<JournalSight> wanted) {
    World world = at.world();
    return world.dice().shuffled(world.cast().everyone()).stream()
        .filter(person -> !person.equals(at.manager().person()))
        .filter(
            person ->
                world
                    .services()
                    .queries()
                    .resolveCaller(world.cast().user(person))
                    .filter(caller -> wanted.test(new JournalSight(at.state(), caller)))
                    .isPresent())
        .limit(1);
  }

  private boolean execute(TenantUser by, AccessCommand command) {
    return at.submit(at.world().casework().access()::execute, by, command);
  }

  private boolean hasAccess(PersonId person) {
    CaseState now = CaseState.read(at.world(), at.reference());
    return AccessEngine.checkAccess(now.file(), now.assessment(), person).open();
  }
}
