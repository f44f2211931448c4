package org.candour.application.policy.casemigration;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.candour.application.BackgroundWork;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.StubPolicyTextService;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Uses cases referred in January and a second version in force from February. */
@OnDatabase
@DisplayName("Open cases migrated to another version")
class MigratedCasesTest {
  private static final ByteString SECOND = ByteString.utf8("second");
  private static final LocalDate FEBRUARY = LocalDate.of(2026, 2, 1);
  private static final int CASES = 8;

  /** The first version gives agencies 10 days, the second 8. */
  private static final PolicyTextService TEXTS =
      new StubPolicyTextService(
          Northshire.FIRST,
          SECOND,
          Northshire.version(2, FEBRUARY, PathwayFixtures.rapidReview(8)));

  /** One run of the service, from a start to the next. */
  private record Service(TestStore db, Store store, Casework casework, BackgroundWork behind) {
    static Service started(TestStore db, Store store, Instant now) {
      ReferenceDataCache cache = new ReferenceDataCache(TEXTS);
      Casework casework = new Casework(store, cache, () -> now);
      return new Service(
          db,
          store,
          casework,
          new BackgroundWork(
              casework.backgroundWorkTrigger(), casework.moves(), store, cache, TEXTS, () -> now));
    }

    void finish() {
      while (behind.runNextBatch(db.here(), "node")) {
        // until no work remains
      }
    }
  }

  private static final Instant JANUARY = Instant.parse("2026-01-30T09:00:00Z");
  private static final Instant LATER = Instant.parse("2026-02-02T09:00:00Z");

  private static TenantUser businessUnitUser(TestStore db) {
    db.run(
        tx -> {
          tx.partnerships()
              .publish(
                  db.here(), new StoredFramework(2, FEBRUARY, SECOND, SECOND.sha256(), JANUARY));
        });
    return PanelFixture.manager(db, "ann");
  }

  private static List<String> referred(Service service, TenantUser user) {
    List<String> references = new ArrayList<>();
    for (int i = 0; i < CASES; i++) {
      ReferralCommand.Refer referral = Commands.refer("council", "A fall.");
      references.add(
          done(service.casework().cases().refer(user, referral, CommandOptions.now())).reference());
    }
    return references;
  }

  private static long moves(Service service, TenantUser user, String reference) {
    return service.casework().cases().view(user, reference).orElseThrow().history().stream()
        .filter(entry -> entry.event() instanceof CaseMigrationEvent.CaseMigrated)
        .count();
  }

  private static Outcome<CaseMigrationView> move(
      Service service, TenantUser user, List<String> cases) {
    return service
        .casework()
        .moves()
        .begin(user, new CaseMigrationCommand.MigrateCases(2, cases), CommandOptions.now());
  }

  @Test
  void get_a_dry_run_that_changes_nothing_and_can_then_be_selected(TestStore db) {
    TenantUser user = businessUnitUser(db);
    List<String> references = referred(Service.started(db, db.store(), JANUARY), user);
    Service service = Service.started(db, db.store(), LATER);
    assertInstanceOf(Outcome.Refused.class, move(service, user, List.of()), "nobody has looked");
    assertTrue(service.casework().trials().begin(user, 2).isPresent());
    assertEquals(java.util.Set.of(db.here()), service.behind().takeTriggered());
    service.finish();
    DryRunView found =
        service.casework().trials().view(user, DryRunService.version(2)).orElseThrow();
    assertEquals(TrialRow.State.DONE, found.state());
    assertEquals(CASES, found.done());
    assertEquals(CASES, found.cases());
    assertEquals(
        List.of("SOONER Return what you hold 2 working days " + CASES),
        found.changes().stream()
            .map(c -> c.kind() + " " + c.step() + " " + c.by() + " " + c.cases().size())
            .toList());
    assertEquals(0, moves(service, user, references.get(0)));

    String first = references.get(0);
    String second = references.get(1);
    done(move(service, user, List.of(first, second)));
    assertInstanceOf(Outcome.Refused.class, move(service, user, List.of()), "others are moved");
    done(
        service
            .casework()
            .cases()
            .execute(
                user,
                second,
                new ReviewCommand.VoidCase(Optional.empty(), "Twice."),
                CommandOptions.now()));
    service.finish();
    CaseMigrationView view = service.casework().moves().view(user, 2).orElseThrow();
    assertEquals(1, view.moved());
    assertEquals(
        List.of(second), view.staying().stream().map(CaseMigrationView.Stays::reference).toList());
    assertTrue(view.staying().get(0).why().contains("by mistake"), view.staying()::toString);
    assertEquals(1, moves(service, user, first));
    assertEquals(0, moves(service, user, references.get(2)));
  }

  @Test
  void are_migrated_exactly_once_whenever_the_service_stops(TestStore db) {
    TenantUser user = businessUnitUser(db);
    List<String> references = referred(Service.started(db, db.store(), JANUARY), user);
    Service service = Service.started(db, db.store(), LATER);
    service.casework().trials().begin(user, 2);
    service.finish();
    assertEquals(CASES, done(move(service, user, List.of())).waiting());
    for (int after : new int[] {3, 5}) {
      Service stopped = Service.started(db, new CrashingStore(db.store(), after), LATER);
      assertThrows(
          IllegalStateException.class,
          () -> stopped.casework().moves().migrateNextBatch(db.here(), CASES));
    }
    CaseMigrationView half = service.casework().moves().view(user, 2).orElseThrow();
    assertTrue(half.moved() > 0 && half.waiting() > 0, half::toString);
    Service again = Service.started(db, db.store(), LATER);
    again.finish();
    assertEquals(CASES, again.casework().moves().view(user, 2).orElseThrow().moved());
    references.forEach(reference -> assertEquals(1, moves(again, user, reference), reference));
    DryRunView left = again.casework().trials().view(user, DryRunService.version(2)).orElseThrow();
    assertEquals(CASES, left.there());
    assertEquals(List.of(), left.changes());
    assertInstanceOf(Outcome.Refused.class, move(again, user, List.of()), "all of them have moved");
    assertFalse(again.casework().moves().migrateNextBatch(db.here(), CASES));
  }

  /**
   * A store that simulates a node failure. Earlier transactions stay committed, even if
   * unacknowledged.
   */
  private record CrashingStore(Store store, AtomicInteger left) implements Store {
    CrashingStore(Store store, int after) {
      this(store, new AtomicInteger(after));
    }

    @Override
    public <T> T inTransaction(Work<T> work) {
      T done = store.inTransaction(work);
      if (left.decrementAndGet() == 0) {
        throw new IllegalStateException("stopped");
      }
      return done;
    }
  }

  @Test
  void stay_if_the_move_would_do_what_the_dry_run_did_not_show(TestStore db) {
    TenantUser user = businessUnitUser(db);
    referred(Service.started(db, db.store(), JANUARY), user);
    Service overdue = Service.started(db, db.store(), LATER.plus(Duration.ofDays(30)));
    overdue.casework().trials().begin(user, 2);
    overdue.finish();

    // At this time the returns are not yet overdue, so their date would move.
    Service service = Service.started(db, db.store(), LATER);
    move(service, user, List.of());
    service.finish();

    CaseMigrationView view = service.casework().moves().view(user, 2).orElseThrow();
    assertEquals(0, view.moved());
    assertTrue(view.staying().get(0).why().contains("did not show"), view::toString);
  }

  @Test
  void are_left_unmigrated_when_a_user_cancels(TestStore db) {
    TenantUser user = businessUnitUser(db);
    referred(Service.started(db, db.store(), JANUARY), user);
    Service service = Service.started(db, db.store(), LATER);
    service.casework().trials().begin(user, 2);
    assertTrue(service.casework().trials().stop(user, DryRunService.version(2)));
    assertFalse(service.behind().runNextBatch(db.here(), "node"));
    service.casework().trials().begin(user, 2);
    service.finish();
    move(service, user, List.of());
    service.casework().moves().migrateNextBatch(db.here(), 5);
    assertTrue(service.casework().moves().stop(user, 2));
    service.finish();
    CaseMigrationView view = service.casework().moves().view(user, 2).orElseThrow();
    assertEquals(List.of(5L, CASES - 5L), List.of(view.moved(), view.stopped()));
  }
}
