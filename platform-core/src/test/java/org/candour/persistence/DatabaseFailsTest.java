package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.candour.casework.store.LostRace;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoreAway;
import org.candour.casework.store.StoredReply;
import org.candour.persistence.row.Address;
import org.candour.proof.Octets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When the database fails")
class DatabaseFailsTest {
  /** The longest that a user may wait for a page. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Duration RECOVERY = Duration.ofSeconds(30);

  private static OpenStore forPeople(String url) {
    return waiting(url, Waits.OF_PEOPLE);
  }

  private static OpenStore waiting(String url, Waits waits) {
    return OpenStore.checked(
        Connections.open(
            Address.complete(url),
            DatabaseServer.RUNTIME,
            DatabaseServer.RUNTIME_PASSWORD,
            4,
            waits));
  }

  private static int port(TestStore db) {
    return URI.create(db.server().database().substring("jdbc:".length())).getPort();
  }

  private static Duration since(Instant begun) {
    return Duration.between(begun, Instant.now());
  }

  @Test
  void one_that_hangs_keeps_nobody_waiting_and_is_found_again(TestStore db) throws IOException {
    try (Relay relay = Relay.to(port(db));
        OpenStore store =
            forPeople("jdbc:mysql://127.0.0.1:" + relay.port() + "/" + DatabaseServer.DATABASE)) {
      long first = store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026));
      relay.fallSilent();
      Instant asked = Instant.now();
      assertThrows(
          StoreAway.class, () -> store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026)));
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
      relay.comeBack();
      Instant back = Instant.now();
      long next = 0;
      while (next == 0 && since(back).compareTo(RECOVERY) < 0) {
        try {
          next = store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026));
        } catch (StoreAway notYet) {
          next = 0;
        }
      }
      assertEquals(first + 1, next, "and nothing of what was given up stands");
    }
  }

  @Test
  void the_second_of_two_that_are_named_is_written_to_while_the_first_is_away(TestStore db)
      throws IOException {
    try (Relay first = Relay.to(port(db));
        OpenStore store =
            forPeople(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), port(db), DatabaseServer.DATABASE))) {
      long before = store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026));
      first.goAway();
      assertEquals(
          before + 1, (long) store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026)));
    }
  }

  /** The failed server is not retried during a request, which would incur the timeout again. */
  @Test
  void one_that_vanishes_is_left_for_the_next(TestStore db) throws IOException {
    Duration soon = Duration.ofSeconds(1);
    try (Relay first = Relay.to(port(db));
        OpenStore store =
            waiting(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), port(db), DatabaseServer.DATABASE),
                new Waits(soon, soon, soon))) {
      first.fallSilent();
      Instant asked = Instant.now();
      for (int i = 0; i < 300; i++) {
        store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026));
      }
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
    }
  }

  @Test
  void all_that_are_named_hanging_keeps_nobody_waiting(TestStore db) throws IOException {
    try (Relay first = Relay.to(port(db));
        Relay second = Relay.to(port(db));
        OpenStore store =
            forPeople(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), second.port(), DatabaseServer.DATABASE))) {
      first.fallSilent();
      second.fallSilent();
      Instant asked = Instant.now();
      assertThrows(
          StoreAway.class, () -> store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026)));
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
    }
  }

  /** The result of the commit is unknown until it is looked up by its idempotency key. */
  @Test
  void what_was_written_and_not_answered_is_found_and_not_written_twice(TestStore db)
      throws IOException {
    Duration soon = Duration.ofSeconds(1);
    StoredReply reply = new StoredReply(TestStore.sha(), 200, Octets.utf8("where"), TestStore.NOW);
    AtomicInteger attempts = new AtomicInteger();
    try (Relay relay = Relay.to(port(db));
        OpenStore store =
            waiting(
                "jdbc:mysql://127.0.0.1:" + relay.port() + "/" + DatabaseServer.DATABASE,
                new Waits(soon, soon, soon))) {
      Store.Work<Boolean> once =
          tx -> {
            if (tx.requests().reply(db.here(), TestStore.SAM, "refer", "a key").isPresent()) {
              return true;
            }
            tx.requests().keepReply(db.here(), TestStore.SAM, "refer", "a key", reply);
            tx.cases().nextReference(db.here(), 2026);
            attempts.incrementAndGet();
            relay.loseAnswers();
            return false;
          };
      CompletableFuture<Void> back =
          CompletableFuture.runAsync(
              relay::comeBack, CompletableFuture.delayedExecutor(1_500, TimeUnit.MILLISECONDS));
      assertTrue(store.untilSure(once), "it is found");
      back.join();
      assertEquals(1, attempts.get());
      assertEquals(2L, (long) store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026)));
    }
  }

  @Test
  void a_row_that_somebody_else_has_locked_keeps_nobody_waiting(TestStore db) {
    Duration soon = Duration.ofSeconds(1);
    Duration patience = Duration.ofSeconds(8);
    try (OpenStore store = waiting(db.server().database(), new Waits(patience, patience, soon))) {
      db.run(
          tx -> {
            tx.cases().nextReference(db.here(), 2026);
            Instant asked = Instant.now();
            assertThrows(
                LostRace.class,
                () -> store.inTransaction(its -> its.cases().nextReference(db.here(), 2026)));
            assertTrue(since(asked).compareTo(patience) < 0, () -> "waited " + since(asked));
          });
    }
  }

  @Test
  void what_cannot_be_written_now_is_written_once_it_can(TestStore db) {
    try (OpenStore store = forPeople(db.server().database())) {
      long before = connection(store);
      db.server().asAdministrator("set global read_only = 1");
      try {
        assertThrows(
            LostRace.class,
            () -> store.inTransaction(tx -> tx.cases().nextReference(db.here(), 2026)));
        CompletableFuture<Void> over =
            CompletableFuture.runAsync(
                () -> db.server().asAdministrator("set global read_only = 0"),
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
        assertEquals(1L, (long) store.untilDone(tx -> tx.cases().nextReference(db.here(), 2026)));
        over.join();
        assertTrue(connection(store) != before, "the address may lead to another server by now");
      } finally {
        db.server().asAdministrator("set global read_only = 0");
      }
    }
  }

  private static long connection(OpenStore store) {
    return store.withSql(
        sql -> sql.query("select connection_id()", row -> row.getLong(1), List.of()).get(0));
  }

  /**
   * Uses snapshot isolation, the default in later MariaDB releases: writing a row that changed
   * since it was read fails.
   */
  @Test
  void rows_that_changed_since_they_were_read_are_read_again(TestStore db) throws Exception {
    // only MariaDB has this setting
    List<String> as =
        db.store()
            .withSql(
                sql ->
                    sql.query(
                        "show global variables like 'innodb_snapshot_isolation'",
                        row -> row.getString(2),
                        List.of()));
    as.forEach(unused -> strict(db, "on"));
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try (OpenStore store = forPeople(db.server().database())) {
      Callable<Long> refer =
          () ->
              store.untilDone(
                  tx -> {
                    tx.partnerships().frameworks(db.here());
                    tx.cases().openAfter(db.here(), "", 1);
                    return tx.cases().nextReference(db.here(), 2026);
                  });
      List<Long> given = new ArrayList<>();
      for (Future<Long> one : threads.invokeAll(Collections.nCopies(40, refer))) {
        given.add(one.get());
      }
      Collections.sort(given);
      assertEquals(LongStream.rangeClosed(1, 40).boxed().toList(), given);
    } finally {
      threads.shutdownNow();
      as.forEach(before -> strict(db, before));
    }
  }

  private static void strict(TestStore db, String so) {
    db.server().asAdministrator("set global innodb_snapshot_isolation = " + so);
  }
}
