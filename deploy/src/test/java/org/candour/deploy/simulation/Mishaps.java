package org.candour.deploy.simulation;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.KnownEntry;

/** What happens to a case although nobody has a task for it. */
record Mishaps(World world, CaseState state) {
  private static final Duration LONGEST_DELAY = Duration.ofDays(45);

  /** Makes one thing go wrong, and says what. Empty if that cannot happen to the case now. */
  Optional<String> strike() {
    List<Supplier<Optional<String>>> all =
        List.of(
            this::delay,
            this::delay,
            this::withdrawal,
            this::correctedFact,
            this::moreTime,
            this::conflict,
            this::departure,
            new SecondSubject(world, state)::advance);
    try {
      boolean named = state.current().stream().anyMatch(task -> task.owner().isPerson());
      return named && world.dice().oneIn(2) ? departure() : world.dice().pick(all).get();
    } catch (Attempts.Refusal refusal) {
      // No task offered it, so the service is free to refuse.
      return Optional.of("Refused: " + refusal.getMessage());
    }
  }

  private <T> Optional<T> any(Stream<T> choices) {
    return world.dice().shuffled(choices.toList()).stream().findFirst();
  }

  private Optional<String> delay() {
    return any(state.current().stream()
            .flatMap(task -> task.dueBefore().stream())
            .filter(
                due -> due.isAfter(state.now()) && due.isBefore(state.now().plus(LONGEST_DELAY))))
        .map(
            due -> {
              world.clock().advanceTo(due);
              return "A due date passes";
            });
  }

  /** The latest duty turns out not to have been done. */
  private Optional<String> withdrawal() {
    return state
        .file()
        .journal()
        .activeEntries(ProgressEvent.StepDone.class)
        .reduce((earlier, later) -> later)
        .map(
            entry -> {
              correct(entry.sequence(), CorrectionEvent.Corrected.WITHDRAWN, new Value.YesNo(true));
              return "The record of "
                  + ((ProgressEvent.StepDone) entry.event()).step()
                  + " is withdrawn";
            });
  }

  private Optional<String> correctedFact() {
    KnownEntry entry =
        state
            .file()
            .journal()
            .activeEntries(ReviewEvent.FactsRecorded.class)
            .findFirst()
            .orElseThrow();
    Facts facts = state.assessment().facts();
    return any(entry.event().answers().keySet().stream()
            .sorted()
            .filter(id -> facts.of(id).open() instanceof Value.YesNo))
        .map(
            id -> {
              correct(
                  entry.sequence(),
                  id,
                  new Value.YesNo(!((Value.YesNo) facts.of(id).open()).yes()));
              return "The fact " + id + " is corrected";
            });
  }

  private void correct(long sequence, String field, Value value) {
    Attempts.result(
        world
            .casework()
            .cases()
            .execute(
                world.cast().manager(),
                state.reference(),
                new CorrectionCommand.Correct(sequence, field, value),
                Attempts.options(EntryBasis.ACT, Optional.of("Recorded by mistake."))));
  }

  private Optional<Task> anyReturn() {
    return any(
        state.current().stream()
            .filter(
                task ->
                    task.kind() == Task.Kind.RETURN && !task.review().equals(ReviewType.OF_CASE)));
  }

  private TenantUser owner(Task task) {
    TenantUser user =
        world.cast().user(state.owners(task, world.cast().everyone()).findFirst().orElseThrow());
    world.openCase(user, state.reference());
    return user;
  }

  private Optional<String> moreTime() {
    return anyReturn()
        .filter(task -> task.dueBefore().isPresent())
        .filter(task -> state.owners(task, world.cast().everyone()).findAny().isPresent())
        .map(
            task -> {
              LocalDate until =
                  LondonTime.dayOf(
                          Collections.max(List.of(task.dueBefore().orElseThrow(), state.now())))
                      .plusDays(3);
              ReturnChangeCommand ask =
                  new ReturnChangeCommand.AskForMoreTime(
                      task.review(),
                      task.step(),
                      task.owner().agency().orElseThrow(),
                      until,
                      Answers.TEXT);
              Attempts.submit(
                  options ->
                      world
                          .casework()
                          .returnChanges()
                          .execute(owner(task), state.reference(), ask, options));
              return task.owner().name() + " asks for more time";
            });
  }

  private Optional<String> conflict() {
    return anyReturn()
        .flatMap(
            task ->
                Engine.access(state.file())
                    .representativesOf(task.owner().agency().orElseThrow())
                    .contact())
        .map(
            contact -> {
              Attempts.submit(
                  options ->
                      world
                          .casework()
                          .access()
                          .execute(
                              world.cast().user(contact),
                              state.reference(),
                              new AccessCommand.DeclareConflict(contact, Answers.TEXT),
                              options));
              world.cast().noteConflict(contact, state.reference());
              return contact + " declares a conflict of interest";
            });
  }

  /** A task that was given to someone by name is the likeliest to be stranded, so they go first. */
  private Optional<String> departure() {
    List<Task> named = state.current().stream().filter(task -> task.owner().isPerson()).toList();
    return any((named.isEmpty() ? state.current() : named)
            .stream()
                .flatMap(task -> state.owners(task, world.cast().everyone()).limit(1))
                .filter(world.cast()::isReplaceable))
        .map(leaver -> leaver + " leaves, and " + world.cast().replace(leaver) + " takes over");
  }
}
