package org.candour.persistence;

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
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.journal.JournalReader;
import org.candour.casework.journal.RefusalEntry;
import org.candour.casework.record.Refused;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Policies;
import org.candour.casework.store.AppointmentRow;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.RefusalRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredEntry;
import org.candour.proof.Checked;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The refusal log")
class RefusalsTest {
  /** An extension, which only the chair of the panel may grant. */
  private static final Command.OnCase MORE_TIME =
      new Command.Extend(
          "review-1", "returns", "NS-H-03", LocalDate.of(2026, 2, 10), "Their father’s funeral.");

  private static List<StoredEntry> links(TestStore db) {
    return db.get(tx -> tx.journals().of(db.here(), RefusalEntry.SUBJECT));
  }

  private static List<RefusalRow> refusals(TestStore db) {
    return links(db).stream().map(RefusalEntry::read).toList();
  }

  private static String caseId(AskedCase asked) {
    return asked.seen().id();
  }

  @Test
  void stands_with_who_wanted_what_in_which_case_and_the_rules_and_no_word_of_theirs(TestStore db) {
    AskedCase asked = AskedCase.on(db);
    assertInstanceOf(Outcome.Refused.class, asked.does("ben", MORE_TIME, Terms.now()));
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
  void holds_an_attempt_that_came_too_late(TestStore db) {
    AskedCase asked = AskedCase.on(db);
    Command.OnCase raised =
        new Command.RaiseDisagreement("review-1", "what-next", "They see it differently.");
    assertInstanceOf(Outcome.Changed.class, asked.does("ann", raised, Terms.now().having("0000")));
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
  void names_no_case_that_somebody_only_typed(TestStore db) {
    AskedCase asked = AskedCase.on(db);
    Who ann = AskedCase.who(db, "ann");
    asked.casework().cases().on(ann, "Alex Green of 3 High Street", MORE_TIME, Terms.now());
    assertEquals(List.of(), refusals(db));
    Command.Refer child = new Command.Refer("rapid", "council", Map.of(), Map.of());
    assertInstanceOf(
        Outcome.Refused.class, asked.casework().cases().refer(ann, child, Terms.now()));
    assertEquals(Optional.empty(), refusals(db).get(0).about());
  }

  @Test
  void loses_no_link_when_many_are_refused_at_once_on_two_nodes(TestStore db) throws Exception {
    AskedCase asked = AskedCase.on(db);
    List<Casework> nodes = List.of(node(db.store()), node(db.store()));
    ExecutorService threads = Executors.newFixedThreadPool(10);
    try {
      List<Callable<Outcome<?>>> all = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        Casework node = nodes.get(i % 2);
        all.add(
            () ->
                node.cases()
                    .on(AskedCase.who(db, "ben"), asked.reference(), MORE_TIME, Terms.now()));
      }
      for (Future<Outcome<?>> one : threads.invokeAll(all)) {
        assertInstanceOf(Outcome.Refused.class, one.get());
      }
    } finally {
      threads.shutdownNow();
    }
    assertEquals(60, links(db).size());
    assertTrue(JournalReader.holds(db.here(), links(db)));
  }

  private static Casework node(Store store) {
    return new Casework(store, new Policies(new InventedTexts()), () -> TestStore.NOW);
  }

  @Test
  void is_answered_also_where_it_cannot_be_recorded(TestStore db) {
    AskedCase asked = AskedCase.on(db);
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
          casework.cases().on(AskedCase.who(db, "ben"), asked.reference(), MORE_TIME, Terms.now()));
    }
    assertEquals(1, refusals(db).size());
  }

  @Nested
  class Is_read {
    private static Optional<Lists.Page<Refused>> page(AskedCase asked, String person, int number) {
      return asked.casework().record().refusals(AskedCase.who(asked.db(), person), number);
    }

    private static void appoint(TestStore db, String person, String kind, String holding) {
      PersonId id = new PersonId(person);
      AppointmentRow row =
          new AppointmentRow(
              TestStore.id(),
              id,
              "council",
              kind,
              Optional.empty(),
              Optional.of(holding).filter(h -> !h.isEmpty()),
              LocalDate.of(2026, 1, 1),
              Optional.empty());
      db.run(
          tx -> {
            tx.appointments().know(db.here(), new PersonRow(id, person));
            tx.appointments().appoint(db.here(), row);
          });
    }

    @Test
    void by_the_business_unit_and_the_scrutineer_and_nobody_else(TestStore db) {
      appoint(db, "sue", "post", "scrutineer");
      appoint(db, "clerk", "agency", "");
      AskedCase asked = AskedCase.on(db);
      asked.does("ben", MORE_TIME, Terms.now());
      for (String person : List.of("ann", "sue")) {
        Refused one = page(asked, person, 1).orElseThrow().rows().get(0);
        assertEquals("ben", one.name());
        assertEquals("Give more time", one.wanted());
        assertEquals(Optional.of(asked.reference()), one.reference());
        assertEquals("NS-H-04", one.rules().get(0).id());
      }
      assertEquals(Optional.empty(), page(asked, "clerk", 1));
      assertEquals(Optional.empty(), page(asked, "nobody", 1));
    }

    @Test
    void without_the_reference_by_whom_the_case_is_closed_to(TestStore db) {
      AskedCase asked = AskedCase.on(db);
      asked.does("ben", MORE_TIME, Terms.now());
      PersonId ann = new PersonId("ann");
      asked
          .casework()
          .access()
          .on(
              AskedCase.who(db, "ben"),
              asked.reference(),
              new Command.DeclareConflict(ann, "They are related."),
              Terms.now());
      Refused one = page(asked, "ann", 1).orElseThrow().rows().get(0);
      assertEquals(Optional.empty(), one.reference());
      assertEquals("ben", one.name());
    }

    @Test
    void the_newest_first_and_after_them_what_was_kept_before_there_was_a_chain(TestStore db) {
      AskedCase asked = AskedCase.on(db);
      db.refusedBefore(asked.reference(), "NS-H-03\nNS-GONE");
      db.refusedBefore("Alex Green", "");
      IntStream.range(0, 26).forEach(i -> asked.does("ben", MORE_TIME, Terms.now()));
      Lists.Page<Refused> first = page(asked, "ann", 1).orElseThrow();
      assertEquals(25, first.rows().size());
      assertEquals(28, first.total());
      List<Refused> rest = page(asked, "ann", 2).orElseThrow().rows();
      assertEquals(
          List.of("ben", "Somebody who holds nothing here", "Somebody who holds nothing here"),
          rest.stream().map(Refused::name).toList());
      assertEquals(List.of(), page(asked, "ann", 3).orElseThrow().rows());
      assertEquals(Optional.empty(), rest.get(1).reference());
      assertEquals(Optional.of(asked.reference()), rest.get(2).reference());
      assertEquals(
          List.of("NS-H-03", "NS-GONE"),
          rest.get(2).rules().stream().map(Refused.Broken::id).toList());
    }
  }

  @Nested
  class Is_found_by_the_check_when_a_refusal {
    private static Ledger refusedThreeTimes(TestStore db) {
      Ledger ledger = Ledger.on(db);
      ledger.refuse("quorum");
      ledger.refuse("chair");
      ledger.refuse("police");
      ledger.seal();
      return ledger;
    }

    private static void says(Ledger ledger, String line) {
      Checked checked = ledger.check();
      assertFalse(checked.holds());
      assertEquals("The chain of what was refused, " + line, checked.faults().get(0).line());
    }

    private static String at(long place) {
      return " where :p and subject = 'refusals' and place = " + place;
    }

    @Test
    void is_as_it_was_written_which_it_says(TestStore db) {
      Checked checked = refusedThreeTimes(db).check();
      assertEquals(List.of(), checked.faults());
      assertEquals(List.of(), checked.notes());
      assertEquals("3 entries are refusals, in a chain of their own.", checked.found().get(1));
    }

    @Test
    void was_changed(TestStore db) {
      Ledger ledger = refusedThreeTimes(db);
      ledger.bend("update journal_entry set content = replace(content, 'chair', 'clock')" + at(2));
      says(ledger, "entry 2: its bytes are not those that were written.");
    }

    @Test
    void was_removed(TestStore db) {
      Ledger ledger = refusedThreeTimes(db);
      ledger.bend("delete from journal_entry" + at(2));
      says(ledger, "entry 2: is missing; the next one there is is entry 3.");
    }

    @Test
    void was_removed_at_the_end(TestStore db) {
      Ledger ledger = refusedThreeTimes(db);
      ledger.bend("delete from journal_entry" + at(3));
      says(
          ledger,
          "entry 3: the journal ends at entry 2, and signed head 3 of 14 January 2026, 09:30:00"
              + " holds 3: the last 1 entry was cut off.");
    }

    @Test
    void was_put_in_the_place_of_another(TestStore db) {
      Ledger ledger = refusedThreeTimes(db);
      ledger.bend(
          "update journal_entry set place = 99" + at(1),
          "update journal_entry set place = 1" + at(2),
          "update journal_entry set place = 2" + at(99));
      says(ledger, "entry 1: it and entry 2 were swapped.");
    }
  }
}
