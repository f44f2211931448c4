package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;

/** What the business unit changes in a case afterwards, and what that should do to the figures. */
record Amendments(World world, String reference) {

  void redateReferral(LocalDate day) {
    execute(
        new CorrectionCommand.Correct(
            first(ReviewEvent.ReviewOpened.class),
            CorrectionEvent.Corrected.HAPPENED,
            new Value.Moment(new OnDate(day))));
    world.tally().review(reference).received = day;
    world.tally().note(state());
  }

  void setAside() {
    execute(new ReviewCommand.SetAside(Optional.empty(), Answers.TEXT));
    world.tally().setAside(reference);
  }

  void passOn() {
    LocalDate today = world.clock().today();
    execute(new ReviewCommand.PassOn("Eastshire", Optional.empty(), today));
    world.tally().review(reference).passedOn = today;
  }

  void restore() {
    execute(
        new CorrectionCommand.Correct(
            first(ReviewEvent.CaseSetAside.class),
            CorrectionEvent.Corrected.WITHDRAWN,
            new Value.YesNo(true)));
    world.tally().restored(reference);
  }

  /** Erases everything that can be erased. What was done in the case still counts. */
  void erase() {
    ErasureService erasure = world.casework().erasure();
    TenantUser manager = world.cast().manager();
    ErasureScope scope = new ErasureScope.Case(reference);
    world.openCase(manager, reference);
    Set<String> items =
        erasure.list(manager, scope).orElseThrow().items().stream()
            .map(StoredData.Item::id)
            .collect(Collectors.toSet());
    Attempts.submit(
        options ->
            erasure.erase(
                manager,
                scope,
                new ErasureCommand.EraseItems(items, "At their request."),
                options));
    world.tally().erased(reference);
  }

  void declareConflict(PersonId person) {
    Attempts.submit(
        options ->
            world
                .casework()
                .access()
                .execute(
                    world.cast().user(person),
                    reference,
                    new AccessCommand.DeclareConflict(person, Answers.TEXT),
                    options));
  }

  private long first(Class<? extends JournalEvent> kind) {
    return state().file().journal().activeEntries(kind).findFirst().orElseThrow().sequence();
  }

  private CaseState state() {
    return CaseState.read(world, reference);
  }

  private void execute(CaseCommand command) {
    world.openCase(world.cast().manager(), reference);
    Attempts.result(
        world
            .casework()
            .cases()
            .execute(
                world.cast().manager(),
                reference,
                command,
                Attempts.options(EntryBasis.ACT, Optional.of("Recorded by mistake."))));
  }
}
