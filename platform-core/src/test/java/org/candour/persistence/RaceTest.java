package org.candour.persistence;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredReply;
import org.candour.application.common.store.WriteConflictException;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("When two writers want the same sequence number")
class RaceTest {

  @Test
  void the_second_loses_and_is_rolled_back(TestStore db) {
    String subject = db.openCase(db.here());
    assertThrows(
        WriteConflictException.class,
        () ->
            db.run(
                tx -> {
                  // both have read the journal and found one entry
                  tx.journals().of(db.here(), subject);
                  append(db, subject, 2);
                  tx.cases().nextReference(db.here(), 2027);
                  tx.journals().append(db.here(), TestStore.entry(subject, 2), List.of());
                }));
    assertEquals(2, db.get(tx -> tx.journals().of(db.here(), subject)).size());
    long first = db.get(tx -> tx.cases().nextReference(db.here(), 2027));
    assertEquals(1, first);
  }

  /** Appends in a separate transaction on another connection. */
  private static void append(TestStore db, String subject, long sequence) {
    db.run(tx -> tx.journals().append(db.here(), TestStore.entry(subject, sequence), List.of()));
  }

  private static void appendNext(Store.Tx tx, TestStore db, String subject) {
    long next = tx.journals().of(db.here(), subject).size() + 1L;
    tx.journals()
        .append(
            db.here(),
            TestStore.entry(subject, next),
            List.of(TestStore.value(subject, next, "a return")));
  }

  @Test
  void twelve_concurrent_appends_all_succeed_without_a_gap(TestStore db) throws Exception {
    String subject = TestStore.id();
    concurrently(12, () -> retryUntilCommitted(() -> db.run(tx -> appendNext(tx, db, subject))));
    List<Long> sequences =
        db.get(tx -> tx.journals().of(db.here(), subject)).stream()
            .map(StoredEntry::sequence)
            .toList();
    assertEquals(LongStream.rangeClosed(1, 12).boxed().toList(), sequences);
    assertEquals(12, db.get(tx -> tx.journals().values(db.here(), subject)).size());
  }

  @Test
  void references_are_given_once_each_and_without_a_gap(TestStore db) throws Exception {
    List<Long> given =
        concurrently(
            12,
            () -> {
              List<Long> numbers = new ArrayList<>();
              retryUntilCommitted(
                  () -> numbers.add(db.get(tx -> tx.cases().nextReference(db.here(), 2026))));
              return numbers.get(0);
            });
    assertEquals(LongStream.rangeClosed(1, 12).boxed().toList(), given.stream().sorted().toList());
  }

  @Test
  void the_same_request_is_answered_once(TestStore db) {
    StoredReply reply = new StoredReply(TestStore.sha(), 201, ByteString.utf8("{}"), TestStore.NOW);
    db.run(tx -> tx.requests().saveReply(db.here(), TestStore.SAM, "refer", "key", reply));
    assertThrows(
        WriteConflictException.class,
        () ->
            db.run(tx -> tx.requests().saveReply(db.here(), TestStore.SAM, "refer", "key", reply)));
    assertEquals(
        reply,
        db.get(tx -> tx.requests().reply(db.here(), TestStore.SAM, "refer", "key")).orElseThrow());
  }

  @Test
  void a_framework_version_is_published_once_and_the_loser_gets_a_clear_error(TestStore db) {
    RuntimeException refused =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                db.run(
                    tx ->
                        tx.partnerships()
                            .publish(db.here(), tx.partnerships().frameworks(db.here()).get(0))));
    assertTrue(refused.toString().contains("already stored"), refused.toString());
  }

  private static boolean retryUntilCommitted(Runnable work) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(
            (attempt, previous) -> Duration.ofMillis(ThreadLocalRandom.current().nextInt(1, 50)))
        .atMost(Duration.ofMinutes(1))
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsInstanceOf(WriteConflictException.class)
        .until(
            () -> {
              work.run();
              return true;
            });
    return true;
  }

  private static <T> List<T> concurrently(int count, Callable<T> work) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(count);
    try {
      List<T> results = new ArrayList<>();
      List<Callable<T>> calls = java.util.Collections.nCopies(count, work);
      for (Future<T> future : threads.invokeAll(calls)) {
        results.add(future.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }
}
