package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Nested transactions")
class NestedTransactionStoreTest {
  private static boolean add(Store.Tx tx, PartnershipId partnership, String name) {
    tx.appointments().upsertPerson(partnership, new PersonRow(new PersonId(name), name));
    return true;
  }

  private static List<String> names(Store store, PartnershipId partnership) {
    return store.inTransaction(tx -> tx.appointments().people(partnership)).stream()
        .map(PersonRow::name)
        .toList();
  }

  @Test
  void commit_together_without_the_one_that_threw(TestStore db) {
    Store.Work<Boolean> refused =
        tx -> {
          add(tx, db.here(), "bob");
          throw new IllegalStateException("refused");
        };
    NestedTransactionStore.use(
        db.store(),
        nested -> {
          nested.inTransaction(tx -> add(tx, db.here(), "ann"));
          assertThatThrownBy(() -> nested.inTransaction(refused)).hasMessage("refused");
          assertThat(names(db.store(), db.here())).isEmpty();
          return nested.inTransaction(tx -> add(tx, db.here(), "cat"));
        });

    assertThat(names(db.store(), db.here())).containsExactlyInAnyOrder("ann", "cat");
  }

  @Test
  void commit_nothing_after_a_database_error_even_if_it_was_caught(TestStore db) {
    Function<Store, Boolean> work =
        nested -> {
          nested.inTransaction(tx -> add(tx, db.here(), "ann"));
          assertThatThrownBy(
                  () -> nested.inTransaction(tx -> add(tx, new PartnershipId("absent"), "bob")))
              .isInstanceOf(RuntimeException.class);
          return true;
        };

    assertThatThrownBy(() -> NestedTransactionStore.use(db.store(), work))
        .isInstanceOf(RuntimeException.class);
    assertThat(names(db.store(), db.here())).isEmpty();
  }

  @Test
  void commit_nothing_once_interrupted(TestStore db) {
    Function<Store, Boolean> work =
        nested -> {
          nested.inTransaction(tx -> add(tx, db.here(), "ann"));
          Thread.currentThread().interrupt();
          return true;
        };

    try {
      assertThatThrownBy(() -> NestedTransactionStore.use(db.store(), work))
          .isInstanceOf(CancellationException.class);
    } finally {
      Thread.interrupted();
    }
    assertThat(names(db.store(), db.here())).isEmpty();
  }

  @Test
  void run_at_read_committed_and_leave_the_connection_as_it_was(TestStore db) {
    List<String> seen =
        NestedTransactionStore.use(
            db.store(),
            nested -> {
              assertThat(names(nested, db.there())).isEmpty();
              CompletableFuture.runAsync(() -> db.run(other -> add(other, db.there(), "ann")))
                  .join();
              return names(nested, db.there());
            });
    assertThat(seen).containsExactly("ann");

    db.run(
        tx -> { // the pool gives a thread its last connection
          assertThat(tx.appointments().people(db.there())).hasSize(1);
          db.run(other -> add(other, db.there(), "bob"));
          assertThat(tx.appointments().people(db.there())).hasSize(1);
        });
  }
}
