package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.candour.application.common.store.DatabaseBudget;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.WriteConflictException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A busy machine only lengthens the waits, which none of these results depends on. */
@OnDatabase
@DisplayName("A request's total of database waits")
class DatabaseBudgetTest {
  private static final Duration SHORT = Duration.ofMillis(100);

  private final AtomicInteger finished = new AtomicInteger();

  private static void within(Duration allowed, Runnable work) {
    DatabaseBudget budget = DatabaseBudget.of(allowed);
    try {
      work.run();
    } finally {
      budget.close();
    }
  }

  private int sleep(Store.Tx tx, double seconds) {
    ((JpaTx) tx).sql().number("select sleep(?)", List.of(seconds));
    return finished.incrementAndGet();
  }

  private static void isStopped(Runnable work) {
    assertThatThrownBy(() -> within(SHORT, work))
        .isInstanceOfSatisfying(
            DatabaseUnavailableException.class,
            stopped -> assertThat(stopped.rolledBack()).isTrue());
  }

  @Test
  void stops_a_transaction_of_many_short_statements_and_saves_none_of_it(TestStore db) {
    isStopped(
        () ->
            db.store()
                .inTransactionWithRetry(
                    tx -> {
                      tx.cases().nextReference(db.here(), 2026);
                      for (int statement = 0; statement < 20; statement++) {
                        sleep(tx, 0.03);
                      }
                      return true;
                    }));

    assertThat(finished).hasValueLessThan(4);
    assertThat(db.<Long>get(tx -> tx.cases().nextReference(db.here(), 2026))).isEqualTo(1);
  }

  @Test
  void counts_every_transaction(TestStore db) {
    isStopped(
        () -> {
          for (int transaction = 0; transaction < 20; transaction++) {
            db.store().inIdempotentTransaction(tx -> sleep(tx, 0.03));
          }
        });

    assertThat(finished).hasValueLessThan(4);
  }

  @Test
  void cuts_short_a_statement_that_is_within_its_own_limit(TestStore db) {
    isStopped(() -> db.store().inTransaction(tx -> sleep(tx, 3)));

    assertThat(finished).hasValue(0);
  }

  @Test
  void counts_the_pauses_between_retries(TestStore db) {
    Store.Work<Boolean> conflicting =
        tx -> {
          finished.incrementAndGet();
          throw new WriteConflictException("Write conflict", new IllegalStateException());
        };

    assertThatThrownBy(() -> within(SHORT, () -> db.store().inTransactionWithRetry(conflicting)))
        .isInstanceOfAny(WriteConflictException.class, DatabaseUnavailableException.class);
    assertThat(finished).hasValueLessThan(8);
  }

  @Test
  void does_not_cut_short_a_commit(TestStore db) {
    within(
        Duration.ofMinutes(1),
        () ->
            db.run(
                tx -> {
                  tx.cases().nextReference(db.here(), 2026);
                  DatabaseBudget.waitedSince(System.nanoTime() - Duration.ofMinutes(1).toNanos());
                }));

    assertThat(db.<Long>get(tx -> tx.cases().nextReference(db.here(), 2026))).isEqualTo(2);
  }

  @Test
  void counts_neither_other_work_nor_a_store_for_long_work(TestStore db) {
    within(
        SHORT,
        () -> {
          LockSupport.parkNanos(SHORT.toNanos());
          db.store().withLongTimeout().inTransaction(tx -> sleep(tx, 0.15));

          assertThat(DatabaseBudget.remainingNanos()).isEqualTo(SHORT.toNanos());
        });
  }

  @Test
  void is_greater_for_a_heavy_request_and_ends_with_the_request(TestStore db) {
    within(
        SHORT,
        () -> {
          DatabaseBudget.allowHeavy();
          db.store().inTransaction(tx -> sleep(tx, 0.15));
        });

    assertThat(finished).hasValue(1);
    assertThat(DatabaseBudget.remainingNanos()).isEqualTo(Long.MAX_VALUE);
  }
}
