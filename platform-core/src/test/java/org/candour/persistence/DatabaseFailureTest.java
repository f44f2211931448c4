package org.candour.persistence;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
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
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredReply;
import org.candour.application.common.store.WriteConflictException;
import org.candour.persistence.jpa.JdbcUrl;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When the database fails")
class DatabaseFailureTest {
  /** The longest that a user may wait for a page. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Duration RECOVERY = Duration.ofSeconds(30);

  private static CloseableStore withInteractiveTimeouts(String url) {
    return withTimeouts(url, DatabaseTimeouts.INTERACTIVE);
  }

  private static CloseableStore withTimeouts(String url, DatabaseTimeouts waits) {
    return CloseableStore.checked(
        ConnectionPoolFactory.open(
            JdbcUrl.complete(url),
            DatabaseServer.RUNTIME,
            DatabaseServer.RUNTIME_PASSWORD,
            4,
            waits));
  }

  private static int port(TestStore db) {
    return URI.create(db.server().database().substring("jdbc:".length())).getPort();
  }

  private static Duration since(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  @Test
  @Tag("long")
  void a_hanging_server_times_out_and_is_reconnected(TestStore db) throws IOException {
    try (FaultInjectingProxy relay = FaultInjectingProxy.to(port(db));
        CloseableStore store =
            withInteractiveTimeouts(
                "jdbc:mysql://127.0.0.1:" + relay.port() + "/" + DatabaseServer.DATABASE)) {
      long first = store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026));
      relay.dropTraffic();
      long asked = System.nanoTime();
      assertThrows(
          DatabaseUnavailableException.class,
          () -> store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)));
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
      relay.restart();
      long next =
          await()
              .atMost(RECOVERY)
              .ignoreException(DatabaseUnavailableException.class)
              .until(
                  () ->
                      store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)),
                  reference -> reference > 0);
      assertEquals(first + 1, next, "and nothing of what was given up stands");
    }
  }

  @Test
  void writes_fail_over_to_the_second_server_while_the_first_is_unavailable(TestStore db)
      throws IOException {
    try (FaultInjectingProxy first = FaultInjectingProxy.to(port(db));
        CloseableStore store =
            withInteractiveTimeouts(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), port(db), DatabaseServer.DATABASE))) {
      long before = store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026));
      first.refuseConnections();
      assertEquals(
          before + 1,
          (long) store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)));
    }
  }

  /** The failed server is not retried during a request, which would incur the timeout again. */
  @Test
  void a_server_that_vanishes_is_skipped_for_the_next(TestStore db) throws IOException {
    Duration soon = Duration.ofSeconds(1);
    try (FaultInjectingProxy first = FaultInjectingProxy.to(port(db));
        CloseableStore store =
            withTimeouts(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), port(db), DatabaseServer.DATABASE),
                new DatabaseTimeouts(soon, soon, soon))) {
      first.dropTraffic();
      long asked = System.nanoTime();
      for (int i = 0; i < 100; i++) {
        store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026));
      }
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
    }
  }

  @Test
  @Tag("long")
  void requests_time_out_when_all_servers_hang(TestStore db) throws IOException {
    try (FaultInjectingProxy first = FaultInjectingProxy.to(port(db));
        FaultInjectingProxy second = FaultInjectingProxy.to(port(db));
        CloseableStore store =
            withInteractiveTimeouts(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(first.port(), second.port(), DatabaseServer.DATABASE))) {
      first.dropTraffic();
      second.dropTraffic();
      long asked = System.nanoTime();
      assertThrows(
          DatabaseUnavailableException.class,
          () -> store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)));
      assertTrue(since(asked).compareTo(PATIENCE) < 0, () -> "waited " + since(asked));
    }
  }

  /** The result of the commit is unknown until it is looked up by its idempotency key. */
  @Test
  void an_unacknowledged_commit_is_found_and_not_repeated(TestStore db) throws IOException {
    Duration soon = Duration.ofSeconds(1);
    StoredReply reply =
        new StoredReply(TestStore.sha(), 200, ByteString.utf8("where"), TestStore.NOW);
    AtomicInteger attempts = new AtomicInteger();
    try (FaultInjectingProxy relay = FaultInjectingProxy.to(port(db));
        CloseableStore store =
            withTimeouts(
                "jdbc:mysql://127.0.0.1:" + relay.port() + "/" + DatabaseServer.DATABASE,
                new DatabaseTimeouts(soon, soon, soon))) {
      Store.Work<Boolean> once =
          tx -> {
            if (tx.requests().reply(db.here(), TestStore.SAM, "refer", "a key").isPresent()) {
              return true;
            }
            tx.requests().saveReply(db.here(), TestStore.SAM, "refer", "a key", reply);
            tx.cases().nextReference(db.here(), 2026);
            attempts.incrementAndGet();
            relay.dropResponses();
            return false;
          };
      assertTrue(store.inIdempotentTransaction(once), "it is found");
      assertEquals(1, attempts.get());
      assertEquals(
          2L, (long) store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)));
    }
  }

  @Test
  void waiting_for_a_locked_row_times_out(TestStore db) {
    Duration soon = Duration.ofSeconds(1);
    Duration patience = Duration.ofSeconds(8);
    try (CloseableStore store =
        withTimeouts(db.server().database(), new DatabaseTimeouts(patience, patience, soon))) {
      db.run(
          tx -> {
            tx.cases().nextReference(db.here(), 2026);
            assertThrows(
                WriteConflictException.class,
                () ->
                    store.inTransaction(otherTx -> otherTx.cases().nextReference(db.here(), 2026)));
          });
    }
  }

  @Test
  void a_blocked_write_succeeds_once_it_becomes_possible(TestStore db) {
    try (CloseableStore store = withInteractiveTimeouts(db.server().database())) {
      long before = connection(store);
      db.server().asAdministrator("set global read_only = 1");
      try {
        assertThrows(
            WriteConflictException.class,
            () -> store.inTransaction(tx -> tx.cases().nextReference(db.here(), 2026)));
        CompletableFuture<Void> over =
            CompletableFuture.runAsync(
                () -> db.server().asAdministrator("set global read_only = 0"),
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
        assertEquals(
            1L,
            (long) store.inTransactionWithRetry(tx -> tx.cases().nextReference(db.here(), 2026)));
        over.join();
        assertTrue(connection(store) != before, "the address may lead to another server by now");
      } finally {
        db.server().asAdministrator("set global read_only = 0");
      }
    }
  }

  private static long connection(CloseableStore store) {
    return store.withSql(sql -> sql.number("select connection_id()", List.of()));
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
    try (CloseableStore store = withInteractiveTimeouts(db.server().database())) {
      Callable<Long> refer =
          () ->
              store.inTransactionWithRetry(
                  tx -> {
                    tx.partnerships().frameworks(db.here());
                    tx.cases().openAfter(db.here(), "", 1);
                    return tx.cases().nextReference(db.here(), 2026);
                  });
      List<Long> given = new ArrayList<>();
      for (Future<Long> future : threads.invokeAll(Collections.nCopies(40, refer))) {
        given.add(future.get());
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
