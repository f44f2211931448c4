package org.candour.persistence;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.candour.persistence.jpa.FailoverDataSource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A single server takes the lock through the same table as a cluster. */
@OnDatabase
@DisplayName("The schema of a cluster is migrated")
class SchemaMigrationLockTest {

  @Test
  void by_one_node_at_a_time(TestStore db) throws Exception {
    AtomicInteger now = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    Runnable migration =
        () -> {
          assertEquals(1, now.incrementAndGet());
          await().during(Duration.ofMillis(20)).until(() -> now.get() == 1);
          now.decrementAndGet();
          done.incrementAndGet();
        };
    Callable<Boolean> node =
        () -> {
          try (Connection owner = db.server().asOwner()) {
            SchemaMigrationLock.withLock(owner, migration);
            return true;
          }
        };
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<Boolean>> nodes = threads.invokeAll(Collections.nCopies(3, node));
      for (Future<Boolean> otherNode : nodes) {
        otherNode.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertEquals(3, done.get());
  }

  @Test
  void starting_from_the_first_table(TestStore db) throws Exception {
    String empty = "candour_test_empty";
    DatabaseServer server = db.server();
    server.asAdministrator("create database " + empty);
    try (Connection owner =
        FailoverDataSource.connect(server.url() + empty, server.owner(), server.password())) {
      Consumer<String> to =
          version ->
              Schema.migrateTo(server.url() + empty, server.owner(), server.password(), version);
      SchemaMigrationLock.prepare(() -> to.accept(Schema.NOTHING));
      SchemaMigrationLock.withLock(owner, () -> to.accept("1"));
    } finally {
      server.asAdministrator("drop database " + empty);
    }
  }

  @Test
  void by_the_next_node_if_one_fails(TestStore db) throws Exception {
    try (Connection owner = db.server().asOwner()) {
      assertThrows(
          IllegalStateException.class,
          () ->
              SchemaMigrationLock.withLock(
                  owner,
                  () -> {
                    throw new IllegalStateException("it did not work");
                  }));
      AtomicInteger done = new AtomicInteger();
      SchemaMigrationLock.withLock(owner, done::incrementAndGet);
      assertEquals(1, done.get());
    }
  }
}
