package org.candour.application.records.audittrail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.journal.RefusalEntry;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.RefusalRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.AuditTrailFixture;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.VerificationReport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The refusal log")
class RefusalLogQueryTest {
  /** An extension, which only the chair of the panel may grant. */
  private static final CaseCommand MORE_TIME =
      new ProgressCommand.ExtendDeadline(
          "review-1", "returns", "NS-H-03", LocalDate.of(2026, 2, 10), "Their father’s funeral.");

  private static List<StoredEntry> links(TestStore db) {
    return db.get(tx -> tx.journals().of(db.here(), RefusalEntry.SUBJECT));
  }

  private static List<RefusalRow> refusals(TestStore db) {
    return links(db).stream().map(RefusalEntry::read).toList();
  }

  private static String caseId(RequestedReturnsFixture asked) {
    return asked.seen().id();
  }

  @Test
  void records_the_user_command_case_and_rules_but_no_user_input(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    assertInstanceOf(Outcome.Refused.class, asked.does("ben", MORE_TIME, CommandOptions.now()));
    assertEquals(
        List.of(
            new RefusalRow(
                new PersonId("ben"),
                TestStore.NOW,
                "Extend",
                Optional.of(caseId(asked)),
                List.of("NS-H-04"),
                false)),
        refusals(db));
    String stored = links(db).get(0).content().utf8();
    assertFalse(stored.contains("funeral") || stored.contains("2026-02-10"), stored);
  }

  @Test
  void records_an_attempt_that_came_too_late(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    CaseCommand raised =
        new DecisionCommand.RaiseDisagreement("review-1", "what-next", "They see it differently.");
    assertInstanceOf(
        Outcome.Changed.class,
        asked.does("ann", raised, CommandOptions.now().withVersionTag("0000")));
    assertEquals(
        List.of(
            new RefusalRow(
                new PersonId("ann"),
                TestStore.NOW,
                "RaiseDisagreement",
                Optional.of(caseId(asked)),
                List.of(),
                true)),
        refusals(db));
  }

  @Test
  void does_not_record_a_case_reference_that_was_only_typed(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    TenantUser ann = db.user("ann");
    asked
        .casework()
        .cases()
        .execute(ann, "Alex Green of 3 High Street", MORE_TIME, CommandOptions.now());
    assertEquals(List.of(), refusals(db));
    ReferralCommand.Refer child = new ReferralCommand.Refer("rapid", "council", Map.of(), Map.of());
    assertInstanceOf(
        Outcome.Refused.class, asked.casework().cases().refer(ann, child, CommandOptions.now()));
    assertEquals(Optional.empty(), refusals(db).get(0).about());
  }

  @Test
  void loses_no_link_when_many_are_refused_at_once_on_two_nodes(TestStore db) throws Exception {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    List<Casework> nodes = List.of(node(db.store()), node(db.store()));
    ExecutorService threads = Executors.newFixedThreadPool(10);
    try {
      List<Callable<Outcome<?>>> all = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        Casework node = nodes.get(i % 2);
        all.add(
            () ->
                node.cases()
                    .execute(db.user("ben"), asked.reference(), MORE_TIME, CommandOptions.now()));
      }
      for (Future<Outcome<?>> future : threads.invokeAll(all)) {
        assertInstanceOf(Outcome.Refused.class, future.get());
      }
    } finally {
      threads.shutdownNow();
    }
    assertEquals(60, links(db).size());
    assertTrue(JournalReader.isIntact(db.here(), links(db)));
  }

  private static Casework node(Store store) {
    return new Casework(store, TestStore.newCache(), () -> TestStore.NOW);
  }

  @Test
  void does_not_block_the_response_if_it_cannot_be_written(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    AtomicInteger transactions = new AtomicInteger();
    Store failing =
        new Store() {
          @Override
          public <T> T inTransaction(Work<T> work) {
            if (transactions.incrementAndGet() == 2) {
              throw new IllegalStateException("the disk is full");
            }
            return db.store().inTransaction(work);
          }
        };
    Casework casework = node(failing);
    for (int i = 0; i < 2; i++) {
      assertInstanceOf(
          Outcome.Refused.class,
          casework
              .cases()
              .execute(db.user("ben"), asked.reference(), MORE_TIME, CommandOptions.now()));
    }
    assertEquals(1, refusals(db).size());
  }

  @Nested
  class Is_read {
    private static Optional<ListRows.Page<RefusedCommandView>> page(
        RequestedReturnsFixture asked, String person, int number) {
      return asked.casework().auditTrail().refusals(asked.db().user(person), number);
    }

    @Test
    void only_by_the_business_unit_and_the_scrutineer(TestStore db) {
      PanelFixture panel = new PanelFixture(db, TestStore.NOW);
      panel.appoint("sue", "council", "post", Optional.of("scrutineer"));
      panel.appoint("clerk", "council", "agency", Optional.empty());
      RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
      asked.does("ben", MORE_TIME, CommandOptions.now());
      for (String person : List.of("ann", "sue")) {
        RefusedCommandView view = page(asked, person, 1).orElseThrow().rows().get(0);
        assertEquals("ben", view.name());
        assertEquals("Extend a deadline", view.wanted());
        assertEquals(Optional.of(asked.reference()), view.reference());
        assertEquals("NS-H-04", view.rules().get(0).id());
      }
      assertEquals(Optional.empty(), page(asked, "clerk", 1));
      assertEquals(Optional.empty(), page(asked, "nobody", 1));
    }

    @Test
    void without_the_reference_if_the_reader_cannot_access_the_case(TestStore db) {
      RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
      asked.does("ben", MORE_TIME, CommandOptions.now());

      asked.changeAccess("ben", asked.reference(), Commands.conflict("ann", "They are related."));
      RefusedCommandView view = page(asked, "ann", 1).orElseThrow().rows().get(0);
      assertEquals(Optional.empty(), view.reference());
      assertEquals("ben", view.name());
    }

    @Test
    void newest_first_followed_by_refusals_that_predate_the_chain(TestStore db) {
      RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
      db.insertLegacyRefusal(asked.reference(), "NS-H-03\nNS-GONE");
      db.insertLegacyRefusal("Alex Green", "");
      IntStream.range(0, 26).forEach(i -> asked.does("ben", MORE_TIME, CommandOptions.now()));
      ListRows.Page<RefusedCommandView> first = page(asked, "ann", 1).orElseThrow();
      assertEquals(25, first.rows().size());
      assertEquals(28, first.total());
      List<RefusedCommandView> rest = page(asked, "ann", 2).orElseThrow().rows();
      assertEquals(
          List.of(
              "ben",
              "A user with no role in this partnership",
              "A user with no role in this partnership"),
          rest.stream().map(RefusedCommandView::name).toList());
      assertEquals(List.of(), page(asked, "ann", 3).orElseThrow().rows());
      assertEquals(Optional.empty(), rest.get(1).reference());
      assertEquals(Optional.of(asked.reference()), rest.get(2).reference());
      assertEquals(
          List.of("NS-H-03", "NS-GONE"),
          rest.get(2).rules().stream().map(RefusedCommandView.ViolatedRule::id).toList());
    }
  }

  @Nested
  class Verification_reports_that_a_refusal {
    private static AuditTrailFixture refusedThreeTimes(TestStore db) {
      AuditTrailFixture ledger = AuditTrailFixture.on(db);
      ledger.refuse("quorum");
      ledger.refuse("chair");
      ledger.refuse("police");
      ledger.signHead();
      return ledger;
    }

    private static void assertReports(AuditTrailFixture ledger, String line) {
      VerificationReport checked = ledger.check();
      assertFalse(checked.isIntact());
      assertEquals("The chain of refusals, " + line, checked.faults().get(0).line());
    }

    private static String at(long sequence) {
      return " where :p and subject = 'refusals' and place = " + sequence;
    }

    @Test
    void is_intact(TestStore db) {
      VerificationReport checked = refusedThreeTimes(db).check();
      assertEquals(List.of(), checked.faults());
      assertEquals(List.of(), checked.notes());
      assertEquals("3 entries are refusals, in a chain of their own.", checked.found().get(1));
    }

    @Test
    void was_changed(TestStore db) {
      AuditTrailFixture ledger = refusedThreeTimes(db);
      ledger.tamper(
          "update journal_entry set content = replace(content, 'chair', 'clock')" + at(2));
      assertReports(ledger, "entry 2: its content was changed.");
    }

    @Test
    void was_removed_at_the_end(TestStore db) {
      AuditTrailFixture ledger = refusedThreeTimes(db);
      ledger.tamper("delete from journal_entry" + at(3));
      assertReports(
          ledger,
          "entry 3: the journal ends at entry 2, and signed head 3 of 14 January 2026, 09:30:00"
              + " covers 3: the last 1 entry was cut off.");
    }
  }
}
